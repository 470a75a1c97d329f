package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Time;
import java.net.InetAddress;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages one address, and holds the connection to the node that last answered there. Only one connection attempt runs at a time,
 * so results are reported in the order in which they were observed.
 */
final class Peer {

  private static final int DISTRUSTED_WARNING_THRESHOLD = 3;
  private static final long LOST_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Address address;
  private final PeerOptions options;
  private final PeerEvents events;
  private final Supplier<Hello> self;
  private final Executor dialling;
  private final boolean oneMachine;
  private volatile @Nullable OutboundConnection connection; // written under the lock
  private ConnectAttempt.Outcome lastOutcome = ConnectAttempt.Outcome.SILENT;
  private boolean busy;
  private boolean dialRequested;
  private boolean closed;
  private boolean warned;
  private boolean everConnected;
  private int distrusted;
  private long lastAttempt = System.nanoTime();
  private long lastConnected = System.nanoTime();
  private final StaleConnectionDetector staleDetector;
  private final AddressResolver resolver;

  Peer(
      Address address,
      PeerOptions options,
      PeerEvents events,
      Supplier<Hello> self,
      Executor dialling) {
    this.address = address;
    this.options = options;
    this.events = events;
    this.self = self;
    this.dialling = dialling;
    this.oneMachine = options.isOneMachine();
    this.resolver = new AddressResolver(address, options.self(), InetAddress::getAllByName);
    this.staleDetector = new StaleConnectionDetector(
        TimeUnit.MILLISECONDS.toNanos(options.timeoutMillis()), System.nanoTime());
  }

  /** Starts a connection attempt, or schedules another if one is in progress. */
  void dial() {
    synchronized (this) {
      if (closed) {
        return;
      }
      dialRequested = true;
      if (busy) {
        return;
      }
      busy = true;
    }
    try {
      dialling.execute(this::dialWhileRequested);
    } catch (RuntimeException | Error failed) {
      onDialFailure(failed);
    }
  }

  private void dialWhileRequested() {
    try {
      while (takeDialRequest()) {
        attempt();
      }
    } catch (RuntimeException | Error failed) {
      onDialFailure(failed);
    }
  }

  /** Handles a failure such as being unable to start a thread. The next periodic check retries. */
  private void onDialFailure(Throwable failed) {
    PeerLog.LOG.dialFailed(address, failed);
    synchronized (this) {
      busy = false;
    }
  }

  private void attempt() {
    Time begun = options.clock().get();
    Hello hello = self.get();
    ConnectAttempt found = resolver.connect(hello, options);
    if (found.outcome() == ConnectAttempt.Outcome.FOREIGN
        || found.outcome() == ConnectAttempt.Outcome.DISTRUSTED) {
      // a terminating process briefly looks like a foreign one
      found = resolver.connect(hello, options);
    }
    handleOutcome(found, hello, begun);
  }

  private synchronized boolean takeDialRequest() {
    busy = dialRequested && !closed;
    dialRequested = false;
    if (busy) {
      lastAttempt = System.nanoTime();
    }
    return busy;
  }

  private void handleOutcome(ConnectAttempt found, Hello ownHello, Time begun) {
    synchronized (this) {
      lastOutcome = found.outcome();
    }
    switch (found.outcome()) {
      case ANSWERED -> onAnswered(found, ownHello, begun);
      case REFUSED -> {
        disconnect();
        if (options.trustsRefusals()) {
          events.refused(address, begun);
        }
      }
      case FOREIGN -> onForeign(begun);
      case DISTRUSTED -> onDistrusted(Objects.requireNonNull(found.distrustReason()), begun);
      case SILENT -> PeerLog.LOG.tracef("no answer from %s", address);
    }
  }

  private void onAnswered(ConnectAttempt found, Hello ownHello, Time begun) {
    Hello hello = Objects.requireNonNull(found.hello());
    if (!hello.cluster().equals(options.cluster())) {
      found.close();
      onForeign(begun);
    } else if (hello.wire() == Outsiders.NOTICE) {
      found.close();
      warn(() -> PeerLog.LOG.distrusted(address, "it requires the generated secret of its user"));
    } else if (hello.wire() != MessageCodec.VERSION) {
      found.close();
      warn(() -> PeerLog.LOG.otherVersion(address, hello.wire(), MessageCodec.VERSION));
    } else if (!hello.address().equals(address)) {
      found.close();
      warn(() -> PeerLog.LOG.answersForAnother(address, hello.address()));
    } else if (connect(found, hello, ownHello)) {
      events.connected(address, hello.node());
    }
  }

  /** Replaces the old connection, unless this node has begun another incarnation since it sent its hello. */
  private synchronized boolean connect(ConnectAttempt found, Hello hello, Hello ownHello) {
    if (closed || !ownHello.node().equals(self.get().node())) {
      found.close();
      return false;
    }
    OutboundConnection before = connection;
    OutboundConnection now = new OutboundConnection(
        hello.node(),
        Objects.requireNonNull(found.socket()),
        options.threadPrefix() + "to-" + address,
        this::dial);
    connection = now;
    everConnected = true;
    lastConnected = System.nanoTime();
    staleDetector.onConnected(System.nanoTime());
    now.open();
    if (before != null) {
      before.close();
    }
    return true;
  }

  /** Reports a foreign listener, unless an intermediary may be answering in place of a node. */
  private void onForeign(Time begun) {
    disconnect();
    if (options.trustsRefusals()) {
      events.foreign(address, begun);
    }
  }

  /** Warns only after several failures, because a terminating process may abort in the middle of an answer. */
  private void onDistrusted(String reason, Time begun) {
    if (oneMachine && !Outsiders.mayBeAt(address, self.get(), options)) {
      onForeign(begun);
    }
    distrusted++;
    if (distrusted >= DISTRUSTED_WARNING_THRESHOLD) {
      warn(() -> PeerLog.LOG.distrusted(address, reason));
    }
  }

  /** Warns once for each address, because the cause is persistent. */
  private synchronized void warn(Runnable warning) {
    if (!warned) {
      warned = true;
      warning.run();
    }
  }

  private synchronized void disconnect() {
    OutboundConnection open = connection;
    if (open != null) {
      open.close();
      connection = null;
    }
  }

  /** Sends if this incarnation is the connected one. Takes no lock, because leases must not wait for a connecting thread. */
  boolean send(NodeId to, byte[] frame) {
    OutboundConnection open = connection;
    if (open == null || !open.node().equals(to)) {
      return false;
    }
    open.send(frame);
    return true;
  }

  /** Handles a message from this address, on a connection of the incarnation {@code from}. */
  void onMessage(NodeId from) {
    boolean known;
    synchronized (this) {
      staleDetector.onMessage(System.nanoTime());
      known = isConnectedTo(from);
    }
    if (!known) {
      dial();
    }
  }

  /** Handles a connection from the incarnation {@code from}, whose address currently belongs to {@code host}. */
  void onInboundConnection(NodeId from, InetAddress host) {
    boolean healthy;
    synchronized (this) {
      staleDetector.onInboundConnection(System.nanoTime());
      healthy = isConnectedTo(from) && !staleDetector.isStale(System.nanoTime());
    }
    if (!healthy) {
      resolver.recordInboundHost(host);
      dial();
    }
  }

  private boolean isConnectedTo(NodeId node) {
    OutboundConnection open = connection;
    return open != null && open.node().equals(node);
  }

  /** Starts a connection attempt if one is due. Returns the milliseconds until the next can be due, unless a connection is made or lost. */
  long dialIfDue(boolean searching, boolean idle) {
    long now = System.nanoTime();
    boolean due;
    long wait;
    synchronized (this) {
      due = TimeUnit.NANOSECONDS.toMillis(now - lastAttempt) >= backoffMillis(searching)
          && (connection == null || ((searching || !idle) && staleDetector.isStale(now)));
      wait = backoffMillis(searching) - TimeUnit.NANOSECONDS.toMillis(now - lastAttempt);
      if (connection != null) {
        long untilStale = TimeUnit.NANOSECONDS.toMillis(staleDetector.untilStale(now)) + 1;
        wait = idle && !searching ? Long.MAX_VALUE : Math.max(wait, untilStale);
      }
    }
    if (due) {
      dial();
    }
    return wait;
  }

  /**
   * A member rarely tries a vacant address, because a node that starts there connects by itself. An untrusted refusal may hide a live
   * member, whose lease needs the connection back soon.
   */
  private long backoffMillis(boolean searching) {
    if (lastOutcome == ConnectAttempt.Outcome.DISTRUSTED) {
      return Math.max(Backoff.PERSISTENT.millis(), options.timeoutMillis());
    }
    if (searching) {
      return options.searchMillis();
    }
    boolean vacant = options.trustsRefusals()
        && (lastOutcome == ConnectAttempt.Outcome.REFUSED
            || lastOutcome == ConnectAttempt.Outcome.FOREIGN);
    if (vacant && !everConnected && oneMachine) { // one of the many unused local ports
      return 60L * options.timeoutMillis();
    }
    return vacant ? 10L * options.timeoutMillis() : options.timeoutMillis();
  }

  /** Reconnects, to send a new hello. */
  void restart() {
    disconnect();
    dial();
  }

  /**
   * Abandons the address if no node has answered there for a while.
   *
   * @param delisted whether discovery has withdrawn the address; it is then given up at once if no node has ever answered there
   */
  boolean closeIfLost(boolean delisted) {
    synchronized (this) {
      boolean answers = connection != null
          && (lastOutcome != ConnectAttempt.Outcome.SILENT
              || !staleDetector.isStale(System.nanoTime()));
      boolean awaited =
          (everConnected || !delisted) && System.nanoTime() - lastConnected < LOST_NANOS;
      if (answers || awaited) {
        return false;
      }
    }
    close();
    return true;
  }

  void close() {
    synchronized (this) {
      closed = true;
    }
    disconnect();
  }
}
