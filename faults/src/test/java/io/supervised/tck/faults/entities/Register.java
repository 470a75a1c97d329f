package io.supervised.tck.faults.entities;

import io.supervised.Creates;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import java.util.ArrayList;
import java.util.List;

/** The entity that {@link RegisterModel} specifies. */
abstract class Register {

  @SupervisedEntity(passivateAfter = "1s")
  static class Plain extends Register {}

  @SupervisedEntity(passivateAfter = "1s")
  static class Explicit extends Register implements Creating {}

  interface Creating {
    @Creates
    String append(String value);

    @Creates
    String appendOnce(String value);

    @Creates
    String appendAndThrow(String value) throws Refused;
  }

  /** Its message is the list before the call. */
  static class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    Refused(String values) {
      super(values);
    }
  }

  @Keep
  private List<String> values = new ArrayList<>();

  public String append(String value) {
    values.add(value);
    return String.join(",", values);
  }

  public String appendOnce(@IdempotencyKey String value) {
    return append(value);
  }

  public String appendAndThrow(String value) throws Refused {
    String before = read();
    values.add(value);
    throw new Refused(before);
  }

  @ReadOnly
  public String read() {
    return String.join(",", values);
  }
}
