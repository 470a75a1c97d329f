package io.supervised.engine.admin.backup;

import io.supervised.engine.base.limit.Threshold;
import io.supervised.engine.child.ledger.RecordPages;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RestoreOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Sends restore commands in batches, with a bounded number in flight. Not thread-safe. */
final class RestoreBatches {

  private static final int MAX_COMMANDS = 100;
  private static final int MAX_IN_FLIGHT = 64;

  /** Bounds the commands that wait for their batch, and those in flight, each. */
  private static final int MAX_BYTES = 16 << 20;

  private static final int OVERHEAD_BYTES = 400;
  private static final int BYTES_PER_CHAR = 3;

  private final BackupContext node;
  private final BiFunction<Registrar, List<RestoreOrder>, CompletionStage<List<Reply>>> step;
  private final Deque<Sent> inFlight = new ArrayDeque<>();
  private final Map<String, Batch> unsent = new LinkedHashMap<>();
  private long unsentBytes;
  private long sentBytes;

  private record Item(RestoreOrder command, Consumer<Kind> outcome) {}

  private static final class Batch {
    final List<Item> items = new ArrayList<>();
    long bytes;
  }

  private record Sent(Batch batch, CompletableFuture<List<Reply>> replies) {}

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

  /** A unit of work doubles the ledger of its participant, which may then fit into a call only without the copy. */
  static SavedChild fitted(SavedChild child, BackupContext node) {
    return size(child) > node.maxCallBytes() ? child.withRecord(RecordPages::shrinkIntent) : child;
  }

  /**
   * Collects the commands by registrar, because one segment of a backup can be spread over several of this cluster. The calling thread later
   * runs {@code outcome}.
   */
  void add(String registrar, RestoreOrder command, Consumer<Kind> outcome) {
    long size = size(command.child());
    Batch waiting = unsent.get(registrar);
    if (waiting != null
        && (waiting.items.size() == Threshold.RESTORE_BATCH.or(MAX_COMMANDS)
            || waiting.bytes + size > node.maxCallBytes() / 2)) {
      unsent.remove(registrar);
      send(registrar, waiting);
    }
    Batch batch = unsent.computeIfAbsent(registrar, first -> new Batch());
    batch.items.add(new Item(command, outcome));
    batch.bytes += size;
    unsentBytes += size;
    if (unsentBytes > MAX_BYTES) {
      sendAll();
    }
  }

  /** Waits for all replies. */
  void flush() {
    sendAll();
    awaitReplies(0);
  }

  private void sendAll() {
    unsent.forEach(this::send);
    unsent.clear();
  }

  private void send(String registrar, Batch batch) {
    List<RestoreOrder> commands = batch.items.stream().map(Item::command).toList();
    unsentBytes -= batch.bytes;
    sentBytes += batch.bytes;
    inFlight.add(new Sent(
        batch,
        node.submit(
            registrar,
            holder -> step.apply(holder, commands),
            replies -> replies.stream().anyMatch(Reply::isUnsettled))));
    awaitReplies(MAX_IN_FLIGHT);
  }

  private void awaitReplies(int leftInFlight) {
    while (inFlight.size() > leftInFlight || sentBytes > MAX_BYTES) {
      Sent oldest = inFlight.remove();
      sentBytes -= oldest.batch().bytes;
      Iterator<Reply> replies = node.await(oldest.replies()).iterator();
      oldest.batch().items.forEach(item -> item.outcome().accept(replies.next().kind()));
    }
  }
}
