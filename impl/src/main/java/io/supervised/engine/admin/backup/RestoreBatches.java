package io.supervised.engine.admin.backup;

import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RestoreOrder;
import io.supervised.engine.segment.command.ChildOperations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Sends restore commands in batches, with a bounded number in flight. Not thread-safe. */
final class RestoreBatches {

  private static final int MAX_COMMANDS = 100;
  private static final int MAX_IN_FLIGHT = 8;
  private static final int OVERHEAD_BYTES = 400;
  private static final int BYTES_PER_CHAR = 3;

  private final BackupContext node;
  private final BiFunction<Registrar, List<RestoreOrder>, CompletionStage<List<Reply>>> step;
  private final Deque<Batch> inFlight = new ArrayDeque<>();
  private final List<Item> items = new ArrayList<>();
  private String registrar = "";
  private long bytes;

  private record Item(RestoreOrder command, Consumer<Kind> outcome) {}

  private record Batch(List<Item> items, CompletableFuture<List<Reply>> replies) {}

  RestoreBatches(
      BackupContext node,
      BiFunction<Registrar, List<RestoreOrder>, CompletionStage<List<Reply>>> step) {
    this.node = node;
    this.step = step;
  }

  /** An upper estimate of the child's command on the wire. */
  static long size(SavedChild child) {
    return OVERHEAD_BYTES
        + (long) BYTES_PER_CHAR * child.name().length()
        + child.entry().length
        + child.state().length;
  }

  /** Batches consecutive commands for one registrar, as a backup is sorted by segment. The calling thread later runs {@code outcome}. */
  void add(String to, RestoreOrder command, Consumer<Kind> outcome) {
    long size = size(command.child());
    if (!to.equals(registrar)
        || items.size() == MAX_COMMANDS
        || bytes + size > node.maxCallBytes() / 2) {
      send(MAX_IN_FLIGHT);
    }
    registrar = to;
    bytes += size;
    items.add(new Item(command, outcome));
  }

  /** Waits for all replies. */
  void flush() {
    send(0);
  }

  private void send(int leftInFlight) {
    if (!items.isEmpty()) {
      List<RestoreOrder> commands = items.stream().map(Item::command).toList();
      inFlight.add(new Batch(
          List.copyOf(items),
          node.submit(
              registrar,
              holder -> step.apply(holder, commands),
              replies -> replies.stream().anyMatch(ChildOperations::isUnsettled))));
      items.clear();
      bytes = 0;
    }
    while (inFlight.size() > leftInFlight) {
      Batch oldest = inFlight.remove();
      Iterator<Reply> replies = node.await(oldest.replies()).iterator();
      oldest.items().forEach(item -> item.outcome().accept(replies.next().kind()));
    }
  }
}
