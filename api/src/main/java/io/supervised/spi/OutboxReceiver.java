package io.supervised.spi;

/** A library's bean that carries out the committed messages of its {@link Outbox}, on any node. It must be thread-safe. */
public interface OutboxReceiver {

  /** {@return the name of the outbox} It is stored with each message, so it must not change. */
  String name();

  /**
   * Carries out a message, outside any transaction and in the call context of its sender. It must return only once the
   * effect is replicated. After an exception or the failure of a node, the message is handed over again.
   *
   * @param subject as it was sent
   * @param id unique, and the same for each handoff of this message
   * @param message as it was sent, possibly by another release
   */
  void receive(String subject, String id, byte[] message);
}
