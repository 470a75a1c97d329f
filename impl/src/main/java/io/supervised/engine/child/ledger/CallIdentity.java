package io.supervised.engine.child.ledger;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes it safe to repeat a call. A request carries it as the first name and value of its context. */
public sealed interface CallIdentity {
  String KEY = "\0key";
  String MESSAGE = "\0message";
  String WATCH = "\0watch";

  /** The digest of an idempotency key. */
  record Keyed(UUID digest) implements CallIdentity {
    public static Keyed of(@Nullable String key) {
      return new Keyed(CallFingerprint.digest(DeliveryRules.checkName("An idempotency key", key)));
    }

    @Override
    public List<String> header() {
      return List.of(KEY, digest.toString());
    }
  }

  /** A reliable message, and when it was sent, in epoch milliseconds. */
  record Sequenced(MessageId id, long sent) implements CallIdentity {
    @Override
    public List<String> header() {
      return List.of(MESSAGE, id.stream() + " " + id.sequence() + " " + sent);
    }
  }

  /**
   * A read for a watch, which has no effect.
   *
   * @param version the one that the previous read has returned; empty for the first
   */
  record Watched(String version) implements CallIdentity {
    @Override
    public List<String> header() {
      return List.of(WATCH, version);
    }
  }

  List<String> header();

  default List<String> addTo(List<String> context) {
    return Stream.concat(header().stream(), context.stream()).toList();
  }

  static boolean isIn(List<String> context) {
    return context.size() >= 2
        && (context.get(0).equals(KEY)
            || context.get(0).equals(MESSAGE)
            || context.get(0).equals(WATCH));
  }

  static List<String> removeFrom(List<String> context) {
    return isIn(context) ? context.subList(2, context.size()) : context;
  }

  static @Nullable CallIdentity from(List<String> context) {
    if (!isIn(context)) {
      return null;
    } else if (context.get(0).equals(WATCH)) {
      return new Watched(context.get(1));
    }
    String[] parts = context.get(1).split(" ", -1);
    UUID id = UUID.fromString(parts[0]);
    return context.get(0).equals(KEY)
        ? new Keyed(id)
        : new Sequenced(new MessageId(id, Long.parseLong(parts[1])), Long.parseLong(parts[2]));
  }
}
