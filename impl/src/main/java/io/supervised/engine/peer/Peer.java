package io.supervised.engine.peer;

import io.supervised.engine.core.Address;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.Time;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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

  private static final int TOLD_DISTRUSTED = 3;
  private static final long LOST_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long DISTRUSTED_MILLIS = 1_000;

  private final Address address;
  private final PeerOptions options;
  private final PeerEvents events;
  private final Supplier<Hello> self;
  private final Executor dialling;
  private volatile @Nullable OutboundConnection line; // written under the lock
  private ConnectAttempt.Outcome last = ConnectAttempt.Outcome.SILENT;
  private boolean busy;
  private boolean again;
  private boolean closed;
  private boolean warned;
  private boolean everConnected;
  private int distrusted;
  private long lastAttempt = System.nanoTime();
  private long lastConnected = System.nanoTime();
  private final StaleConnectionDetector doubt;
  private final AddressResolver whereabouts;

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
    this.whereabouts = new AddressResolver(address, options.self(), InetAddress::getAllByName);
    this.doubt = new StaleConnectionDetector(
        TimeUnit.MILLISECONDS.toNanos(options.patienceMillis()), System.nanoTime());
  }

  /** Starts a connection attempt, or schedules another if one is in progress. */
  void dial() {
    synchronized (this) {
      if (closed) {
        return;
      }
      again = true;
      if (busy) {
        return;
      }
      busy = true;
    }
    try {
      dialling.execute(this::dialWhileAsked);
    } catch (RuntimeException | Error failed) {
      givenUp(failed);
    }
  }

  private void dialWhileAsked() {
    try {
      while (isAskedAgain()) {
        attempt();
      }
    } catch (RuntimeException | Error failed) {
      givenUp(failed);
    }
  }

  /** Handles a failure such as being unable to start a thread. The next periodic check retries. */
  private void givenUp(Throwable failed) {
    PeerLog.LOG.dialFailed(address, failed);
    synchronized (this) {
      busy = false;
    }
  }

  private void attempt() {
    Time begun = options.clock().get();
    Hello hello = self.get();
    ConnectAttempt found = connect(hello);
    if (found.outcome() == ConnectAttempt.Outcome.FOREIGN
        || (found.outcome() == ConnectAttempt.Outcome.DISTRUSTED && options.isOneMachine())) {
      // a terminating process briefly looks like a foreign one
      found = connect(hello);
    }
    conclude(found, hello, begun);
  }

  private ConnectAttempt connect(Hello hello) {
    return whereabouts.search(machine -> ConnectAttempt.to(
        new InetSocketAddress(machine, address.port()),
        hello,
        options.patienceMillis(),
        options.sockets()));
  }

  private synchronized boolean isAskedAgain() {
    busy = again && !closed;
    again = false;
    if (busy) {
      lastAttempt = System.nanoTime();
    }
    return busy;
  }

  private void conclude(ConnectAttempt found, Hello asHello, Time begun) {
    synchronized (this) {
      last = found.outcome();
    }
    switch (found.outcome()) {
      case ANSWERED -> answered(found, asHello, begun);
      case REFUSED -> {
        hangUp();
        if (options.trustsRefusals()) {
          events.refused(address, begun);
        }
      }
      case FOREIGN -> foreign(begun);
      case DISTRUSTED -> distrusted(Objects.requireNonNull(found.distrust()), begun);
      case SILENT -> PeerLog.LOG.tracef("no answer from %s", address);
    }
  }

  private void answered(ConnectAttempt found, Hello asHello, Time begun) {
    Hello hello = Objects.requireNonNull(found.hello());
    if (!hello.cluster().equals(options.cluster())) {
      ConnectAttempt.close(Objects.requireNonNull(found.socket()));
      foreign(begun);
    } else if (hello.wire() != MessageCodec.VERSION) {
      ConnectAttempt.close(Objects.requireNonNull(found.socket()));
      warn(() -> PeerLog.LOG.otherVersion(address, hello.wire(), MessageCodec.VERSION));
    } else if (!hello.address().equals(address)) {
      ConnectAttempt.close(Objects.requireNonNull(found.socket()));
      warn(() -> PeerLog.LOG.answersForAnother(address, hello.address()));
    } else if (connect(found, hello, asHello)) {
      events.met(address, hello.node());
    }
  }

  /** Replaces the old connection, unless this node has begun another incarnation since it sent its hello. */
  private synchronized boolean connect(ConnectAttempt found, Hello hello, Hello asHello) {
    if (closed || !asHello.node().equals(self.get().node())) {
      ConnectAttempt.close(Objects.requireNonNull(found.socket()));
      return false;
    }
    OutboundConnection before = line;
    OutboundConnection now = new OutboundConnection(
        hello.node(),
        Objects.requireNonNull(found.socket()),
        options.threadPrefix() + "to-" + address,
        this::dial);
    line = now;
    everConnected = true;
    lastConnected = System.nanoTime();
    doubt.made(System.nanoTime());
    now.open();
    if (before != null) {
      before.close();
    }
    return true;
  }

  /** Reports a foreign listener, unless an intermediary may be answering in place of a node. */
  private void foreign(Time begun) {
    hangUp();
    if (options.trustsRefusals()) {
      events.foreign(address, begun);
    }
  }

  /** Warns only after several failures, because a terminating process may abort in the middle of an answer. */
  private void distrusted(String reason, Time begun) {
    if (options.isOneMachine()) {
      foreign(begun);
    }
    distrusted++;
    if (distrusted >= TOLD_DISTRUSTED) {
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

  private synchronized void hangUp() {
    OutboundConnection open = line;
    if (open != null) {
      open.close();
      line = null;
    }
  }

  /** Sends if this incarnation is the connected one. Takes no lock, because leases must not wait for a connecting thread. */
  boolean send(NodeId to, byte[] frame) {
    OutboundConnection open = line;
    if (open == null || !open.node().equals(to)) {
      return false;
    }
    open.send(frame);
    return true;
  }

  /** Handles a message from this address, on a connection of the incarnation {@code from}. */
  void heard(NodeId from) {
    boolean known;
    synchronized (this) {
      doubt.heard(System.nanoTime());
      known = isConnectedTo(from);
    }
    if (!known) {
      dial();
    }
  }

  /** Handles a connection from the incarnation {@code from}, whose address currently belongs to {@code machine}. */
  void called(NodeId from, InetAddress machine) {
    boolean content;
    synchronized (this) {
      doubt.called(System.nanoTime());
      content = isConnectedTo(from) && !doubt.isJustified(System.nanoTime());
    }
    if (!content) {
      whereabouts.calledFrom(machine);
      dial();
    }
  }

  private boolean isConnectedTo(NodeId node) {
    OutboundConnection open = line;
    return open != null && open.node().equals(node);
  }

  /** Starts a connection attempt if one is due. */
  void lookAround(boolean searching, boolean idle) {
    long now = System.nanoTime();
    boolean due;
    synchronized (this) {
      due = TimeUnit.NANOSECONDS.toMillis(now - lastAttempt) >= pauseMillis(searching)
          && (line == null || ((searching || !idle) && doubt.isJustified(now)));
    }
    if (due) {
      dial();
    }
  }

  /** A member rarely tries a vacant address, because a node that starts there connects by itself. */
  private long pauseMillis(boolean searching) {
    if (last == ConnectAttempt.Outcome.DISTRUSTED) {
      return Math.max(DISTRUSTED_MILLIS, options.patienceMillis());
    }
    if (searching) {
      return options.searchMillis();
    }
    boolean vacant =
        last == ConnectAttempt.Outcome.REFUSED || last == ConnectAttempt.Outcome.FOREIGN;
    return vacant ? 10L * options.patienceMillis() : options.patienceMillis();
  }

  /** Reconnects, to send a new hello. */
  void restart() {
    hangUp();
    dial();
  }

  /**
   * Abandons the address if no node has answered there for a while.
   *
   * @param delisted whether discovery has withdrawn the address; it is then given up at once if no node has ever answered there
   */
  boolean closeIfLost(boolean delisted) {
    synchronized (this) {
      boolean answers = line != null
          && (last != ConnectAttempt.Outcome.SILENT || !doubt.isJustified(System.nanoTime()));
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
    hangUp();
  }
}
