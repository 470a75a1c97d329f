package io.supervised.engine.call;

import io.supervised.engine.codec.Codec;
import org.jspecify.annotations.Nullable;

/** The arguments of one call, copied when it is made and provided as values or bytes, as its destination requires. */
final class CallArguments {

  private static final String LABEL = "argument";

  private final Codec codec;
  private final @Nullable Object @Nullable [] values;
  private byte @Nullable [] bytes;

  private CallArguments(
      Codec codec, @Nullable Object @Nullable [] values, byte @Nullable [] bytes) {
    this.codec = codec;
    this.values = values;
    this.bytes = bytes;
  }

  /** Encodes the arguments of a call that is probably remote. */
  static CallArguments encoded(Codec codec, @Nullable Object[] values) {
    return new CallArguments(codec, null, codec.encode(values, LABEL));
  }

  /** Copies the arguments of a call that is probably local, unless the method takes them by reference. */
  static CallArguments of(Codec codec, CallPlan plan, @Nullable Object[] values) {
    if (!plan.byReference()) {
      return new CallArguments(codec, codec.isolateAll(values, LABEL), null);
    }
    @Nullable Object[] shared = new Object[values.length];
    for (int at = 0; at < values.length; at++) {
      shared[at] = codec.share(values[at]);
    }
    return new CallArguments(codec, shared, null);
  }

  /** The values. Encoded ones are decoded for each attempt, because the method may change them. */
  synchronized @Nullable Object[] values() {
    if (values == null) {
      byte[] encoded = bytes == null ? new byte[0] : bytes;
      return codec.decode(encoded, 0, encoded.length, LABEL);
    }
    return values;
  }

  synchronized byte[] bytes() {
    if (bytes == null) {
      bytes = codec.encode(values == null ? new Object[0] : values, LABEL);
    }
    return bytes;
  }
}
