package io.supervised.engine.ledger;

import java.util.List;

/** The destination of a {@link PendingMessage}. */
public sealed interface Route {
  /** A reminder; its period is in milliseconds, and 0 if it fires once. */
  record ToSelf(String name, long period) implements Route {}

  /**
   * A reliable message.
   *
   * @param type the key of the type by which the receiver is called
   * @param context the call context of the sender, such as its trace and user
   */
  record ToChild(String child, long type, List<String> context) implements Route {}

  /** A child reference that can receive reliable messages. */
  interface Receiver {
    /** Throws {@link IllegalArgumentException} if the child does not accept the message. */
    ToChild routeFor(Object message);
  }
}
