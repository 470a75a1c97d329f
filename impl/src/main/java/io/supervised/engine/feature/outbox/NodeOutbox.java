package io.supervised.engine.feature.outbox;

import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.ContextPropagation;
import io.supervised.engine.core.State;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.node.schedule.NodeLifecycle.Stage;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.OutboxRows;
import io.supervised.spi.OutboxReceiver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The outbox of one incarnation of a node. Thread-safe. */
public final class NodeOutbox {

  /** The first format level whose nodes sweep the outbox. */
  private static final int LEVEL = 9;

  /** How often a node looks for a table that it could not create, so that it finds the rows of the others. */
  private static final Duration TABLE_CHECK = Duration.ofSeconds(30);

  /** Shorter than the time after which pools report a connection as leaked. */
  private static final Duration CONNECTION_RENEWAL = Duration.ofSeconds(10);

  final OutboxRows table;
  final Handoffs handoffs;
  final OutboxSender sender;

  /** Completes the stages of the application. */
  final Executor callbacks;

  private final OutboxContainer container;

  private final ContextPropagation contexts;
  private final OutboxSweep sweep;
  private volatile boolean prepared;
  private volatile boolean closed;

  private NodeOutbox(
      OutboxContainer container,
      List<OutboxReceiver> receivers,
      OutboxRows table,
      ContextPropagation contexts,
      Supplier<State> state,
      FormatGate formats,
      NodeLifecycle lifecycle,
      ThreadFactory threads,
      Executor callbacks) {
    this.container = container;

    this.table = table;
    this.callbacks = callbacks;
    this.contexts = contexts;
    this.handoffs = new Handoffs(table, new Receivers(receivers, this::runInContext), threads);
    this.sweep = new OutboxSweep(table, handoffs, () -> membership(state.get(), formats));
    this.sender = new OutboxSender(
        table,
        handoffs,
        sweep,
        () -> lifecycle.blocking.after(0, sweep::sweepIfDue),
        () -> state.get().id().incarnation().toString());
  }

  /** Returns the outbox, if a library needs it and the store or a test can hold its rows. To be called before the join. */
  public static Optional<NodeOutbox> install(
      OutboxContainer container,
      Optional<Store> store,
      ContextPropagation contexts,
      Supplier<State> state,
      FormatGate formats,
      NodeLifecycle lifecycle,
      ThreadFactory threads,
      Executor callbacks) {
    List<OutboxReceiver> receivers = container.receivers();
    Optional<NodeOutbox> outbox = store
        .flatMap(Store::outboxRows)
        .or(() -> container.runsTests() ? Optional.of(new MemoryRows()) : Optional.empty())
        .filter(table -> !receivers.isEmpty())
        .map(table -> new NodeOutbox(
            container, receivers, table, contexts, state, formats, lifecycle, threads, callbacks));
    outbox.ifPresent(present -> present.register(lifecycle));
    return outbox;
  }

  /** A missing table does not fail the start, because the application may make no request in a transaction. */
  private void register(NodeLifecycle lifecycle) {
    lifecycle.onJoin(() -> prepare().ifPresent(OutboxLog.LOG::warn));
    lifecycle.everyBlocking(TABLE_CHECK, this::prepare);
    lifecycle.everyBlocking(OutboxSweep.INTERVAL, () -> {
      if (prepared) {
        sweep.sweepIfDue();
      }
    });
    // The starting thread may have a transaction, which would enlist the connection.
    lifecycle.onJoin(() -> lifecycle.blocking.after(0, this::renewConnection));
    lifecycle.everyBlocking(CONNECTION_RENEWAL, this::renewConnection);
    lifecycle.reportsOne(sweep::problem);
    lifecycle.onStop(Stage.FEATURES, this::close);
  }

  /** A renewal that waits for the pool can outlast the node. */
  private void renewConnection() {
    try {
      table.reserveConnection();
    } catch (SQLException | RuntimeException outage) {
      OutboxLog.LOG.debug("The spare connection is renewed later", outage);
    }
    if (closed) {
      releaseConnection();
    }
  }

  private void close() {
    closed = true;
    handoffs.close();
    releaseConnection();
  }

  private void releaseConnection() {
    try {
      table.releaseConnection();
    } catch (SQLException | RuntimeException broken) {
      OutboxLog.LOG.debug("The spare connection has not closed", broken);
    }
  }

  /** Creates the table unless that is done, and returns why it is not usable. May block. */
  Optional<String> prepare() {
    try {
      if (!prepared) {
        table.prepare();
        prepared = true;
      }
      return Optional.empty();
    } catch (Exception unusable) {
      if (unusable instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      return Optional.of(OutboxLog.LOG.noTable(SqlErrors.describe(unusable)));
    }
  }

  /** Whether the table exists, so that it can have rows. */
  boolean isPrepared() {
    return prepared;
  }

  /** The oldest member sweeps for all. During an upgrade, it may be of a release that does not. */
  private static Optional<OutboxSweep.Membership> membership(State state, FormatGate formats) {
    return Optional.of(state)
        .filter(State::hasQuorum)
        .map(now -> new OutboxSweep.Membership(
            now.id().incarnation().toString(),
            now.members().stream()
                .map(member -> member.id().incarnation().toString())
                .collect(Collectors.toSet()),
            !formats.allows(LEVEL) || now.members().get(0).id().equals(now.id())));
  }

  void runInContext(List<String> context, Runnable code) {
    container.runInRequest(() -> contexts.resume(context, code));
  }

  /** Hands over all committed messages, and blocks meanwhile. Returns why some remain. */
  public Optional<String> handOverAll() {
    return prepared ? sweep.sweepAll() : Optional.empty();
  }

  /** Whether this node has handed over all messages of its completed transactions. */
  public boolean isIdle() {
    return handoffs.isIdle() && sweep.isIdle();
  }
}
