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
 * One address: it is dialled by one attempt at a time, so that what is found there is told in the order in which it was
 * true, and holds the line to the node that answered last.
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

  /** Looks who is there; once more if that is being done already. */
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

  /** Say, no thread could be started: the next look around tries again. */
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
      // a process that is just ending looks like a stranger for a moment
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

  /** Takes the new connection for the old one, unless this node has begun another life since it introduced itself. */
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

  /** Something of another kind listens there, unless something between answers in the name of a node. */
  private void foreign(Time begun) {
    hangUp();
    if (options.trustsRefusals()) {
      events.foreign(address, begun);
    }
  }

  /** Not told at once: a process that is just ending may break off in the middle of an answer. */
  private void distrusted(String reason, Time begun) {
    if (options.isOneMachine()) {
      foreign(begun);
    }
    distrusted++;
    if (distrusted >= TOLD_DISTRUSTED) {
      warn(() -> PeerLog.LOG.distrusted(address, reason));
    }
  }

  /** Once for each address: what is wrong there does not pass by itself. */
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

  /** Sends if this life of a node is the one that answers here. No lock: leases must not wait for a thread that dials. */
  boolean send(NodeId to, byte[] frame) {
    OutboundConnection open = line;
    if (open == null || !open.node().equals(to)) {
      return false;
    }
    open.send(frame);
    return true;
  }

  /** Something came from this address, by a connection of the life {@code from}. */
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

  /** The life {@code from} has made a connection from this address, which is that machine at the moment. */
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

  /** Dials if it is time to. */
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

  /** A vacant address is not of interest to a member: who starts there will call. */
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

  /** Ends the line, to make it anew with another introduction. */
  void restart() {
    hangUp();
    dial();
  }

  /**
   * Gives the address up if nobody has answered there for a while.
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
