package io.supervised.job;

import io.supervised.SerializationException;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.spi.Failures;
import io.supervised.spi.ValueCodec;
import org.jspecify.annotations.Nullable;

/** Converts the inputs and results of one handler to the bytes that a job keeps. Thread-safe. */
record JobValues(ValueCodec codec, Failures failures, ValueTypes types, int maxStateSize) {

  /** For the call context. */
  private static final int RESERVE = 8 << 10;

  static JobValues of(Supervisor supervisor, Class<?> handler) {
    return new JobValues(
        supervisor.codec(handler),
        supervisor.failures(),
        ValueTypes.of(handler),
        supervisor.libraryNode().maxStateSize());
  }

  /** A value may take half of a state, so that it fits into a page or an inbox together with its context. */
  byte @Nullable [] encode(String what, @Nullable Object value) {
    if (value == null) {
      return null;
    }
    try {
      byte[] encoded = codec.encode(value);
      if (encoded.length > RESERVE && 2 * encoded.length + RESERVE > maxStateSize) {
        throw AttemptMessages.tooLarge(what, value.getClass());
      }
      return encoded;
    } catch (SerializationException refused) {
      throw failures.isTooLarge(refused)
          ? AttemptMessages.tooLarge(what, value.getClass())
          : refused;
    } catch (SupervisedException unavailable) {
      throw unavailable;
    } catch (RuntimeException | LinkageError | StackOverflowError ofValue) {
      throw AttemptMessages.unwritable(what, value.getClass(), ofValue);
    }
  }

  @Nullable
  Object decodeInput(byte @Nullable [] encoded) {
    return encoded == null ? null : types.checkedInput(codec.decodeForDelivery(encoded));
  }

  @Nullable
  Object decodeResult(byte @Nullable [] encoded) {
    return encoded == null || types.result() == Void.class
        ? null
        : types.checkedResult(codec.decode(encoded));
  }
}
