package io.supervised.engine.feature.outbox;

import io.supervised.engine.registry.store.backend.OutboxRows.Row;
import io.supervised.spi.OutboxReceiver;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Decodes rows, and passes their messages to the libraries that they name. Thread-safe. */
final class Receivers implements Handoffs.Receiver {

  private final Map<String, OutboxReceiver> byName;
  private final BiConsumer<List<String>, Runnable> contexts;

  /** {@code contexts} runs code in a call context. */
  Receivers(List<OutboxReceiver> receivers, BiConsumer<List<String>, Runnable> contexts) {
    this.byName =
        receivers.stream().collect(Collectors.toMap(OutboxReceiver::name, Function.identity()));
    this.contexts = contexts;
  }

  @Override
  public Object destinationOf(Row row) {
    try {
      OutboxMessage message = OutboxMessage.decode(row.content());
      return List.of(message.receiver(), receiverOf(message).destinationOf(message.subject()));
    } catch (RuntimeException unreadable) {
      return row.subject(); // its own handoff reports the cause
    }
  }

  @Override
  public void receive(List<Row> rows) {
    List<Committed> messages = rows.stream()
        .map(row -> new Committed(row.id(), OutboxMessage.decode(row.content()), contexts))
        .toList();
    receiverOf(messages.getFirst().message()).receive(messages);
  }

  private OutboxReceiver receiverOf(OutboxMessage message) {
    OutboxReceiver receiver = byName.get(message.receiver());
    if (receiver == null) {
      throw OutboxLog.LOG.noReceiver(message.receiver());
    }
    return receiver;
  }

  private record Committed(
      String id, OutboxMessage message, BiConsumer<List<String>, Runnable> contexts)
      implements OutboxReceiver.Message {

    @Override
    public String subject() {
      return message.subject();
    }

    @Override
    public byte[] content() {
      return message.payload();
    }

    @Override
    public void runInContext(Runnable code) {
      contexts.accept(message.context(), code);
    }
  }
}
