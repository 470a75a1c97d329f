package io.supervised.job.core;

import io.supervised.job.rows.Output;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Why an attempt has failed. Wire format.
 *
 * @param cause a positive number that failures of one kind share
 * @param trace the frames of its exception; null without one
 */
public record Failure(String text, long cause, @Nullable String trace) {

  /** The kind is a text that leaves out what differs between jobs. */
  public static Failure of(String text, String kind, @Nullable String trace) {
    long hash = UUID.nameUUIDFromBytes(new Output().text(kind).toBytes()).getMostSignificantBits();
    return new Failure(text, (hash >>> 8) | 1, trace); // a key has room for 56 bits
  }

  /** Its kind is the id of the message, or the class with which the text begins. */
  public static Failure of(String text) {
    return of(text, text.split(":", 2)[0], null);
  }

  int weight() {
    return text.length() + (trace == null ? 0 : trace.length());
  }
}
