package io.supervised.spi;

import java.util.List;

/** A library's bean that carries out the committed messages of its {@link Outbox}, on any node. It must be thread-safe. */
public interface OutboxReceiver {

  /** A committed message. */
  interface Message {

    /** {@return the subject, as it was sent} */
    String subject();

    /** {@return a unique id, which is the same for each handoff of this message} */
    String id();

    /** {@return the message, as it was sent, possibly by another release} */
    byte[] content();

    /**
     * Runs code on this thread, in a request of its own and in the call context of the sender.
     *
     * @param code its exceptions reach the caller
     */
    void runInContext(Runnable code);
  }

  /** {@return the name of the outbox} It is stored with each message, so it must not change. */
  String name();

  /**
   * Returns where the messages of a subject go. Subjects with the same destination can be received together, and then wait for each
   * other. It must not block.
   *
   * @param subject as it was sent
   * @return by default the subject itself
   */
  default String destinationOf(String subject) {
    return subject;
  }

  /**
   * Carries out messages, outside any transaction. It must return only once their effects are replicated. After an exception or the
   * failure of a node, all of them are handed over again.
   *
   * @param messages at least one, all with the same destination, and those of a subject in the order of sending
   */
  void receive(List<? extends Message> messages);
}
