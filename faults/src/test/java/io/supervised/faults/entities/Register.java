package io.supervised.faults.entities;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/** The entity that {@link RegisterModel} specifies. */
abstract class Register {

  @SupervisedEntity(passivateAfter = "1s")
  static class Plain extends Register {
    @Inject
    Entities<Plain> registers;

    @Override
    public String deleteItself() {
      registers.delete(self.id());
      return read();
    }
  }

  /** Its clients use so many ids that it is often passivated, and expires. */
  @SupervisedEntity(passivateAfter = "1s", expireAfter = Expiring.MILLIS + "ms")
  @DeliveryPolicy(keyRetention = Expiring.MILLIS + "ms")
  static class Expiring extends Register {
    static final int MILLIS = 1_200;

    @Inject
    Entities<Expiring> registers;

    @Override
    public String deleteItself() {
      registers.delete(self.id());
      return read();
    }
  }

  /** Its durable events are often undelivered when it is deleted, or its id is used again. */
  @SupervisedEntity(passivateAfter = "1s")
  static class Explicit extends Register implements Creating {
    @Inject
    Entities<Explicit> registers;

    @Inject
    @Durable
    Event<Appended> events;

    @Override
    void appended(String value) {
      events.fire(new Appended(value));
    }

    @Override
    public String deleteItself() {
      registers.delete(self.id());
      return read();
    }
  }

  record Appended(String value) {}

  @ApplicationScoped
  static class SlowObserver {
    private static final int MAX_NANOS = 20_000_000;

    void on(@Observes @Durable Appended event) {
      LockSupport.parkNanos(ThreadLocalRandom.current().nextInt(MAX_NANOS));
    }
  }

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

  @Inject
  ChildContext self;

  @Keep
  private List<String> values = new ArrayList<>();

  public String append(String value) {
    values.add(value);
    appended(value);
    return String.join(",", values);
  }

  void appended(String value) {}

  /** Deletes this entity, and returns its list. */
  public abstract String deleteItself();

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
