package io.supervised.job.owner;

import io.supervised.job.core.Value;
import io.supervised.job.rows.Input;
import io.supervised.job.rows.Output;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An input or a callback with the context of its caller, as a queue stores it.
 *
 * @param value null or encoded
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Payload(byte @Nullable [] value, List<String> context) {

  public Value encode() {
    Output out = new Output().flag(value != null);
    if (value != null) {
      out.bytes(value);
    }
    context.forEach(out::text);
    return Value.inline(out.toBytes());
  }

  public static Payload decode(byte[] encoded) {
    Input in = new Input(encoded);
    byte[] value = in.flag() ? in.bytes() : null;
    List<String> context = new ArrayList<>();
    while (in.hasMore()) {
      context.add(in.text());
    }
    return new Payload(value, context);
  }
}
