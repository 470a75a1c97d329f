package io.supervised.engine.peer;

import io.supervised.engine.core.Address;
import io.supervised.engine.core.Message;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.thread.DaemonThreads;
import io.supervised.engine.tls.Sockets;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The connections of a node to all others: each keeps one to every other for what it has to say, and is told at once when
 * one of the others breaks. Thread-safe.
 */
public final class PeerNetwork implements AutoCloseable {

  /** The JDK keeps answers of the DNS for 30 s by itself. */
  private static final long LOOK_UP_MILLIS = 1_000;

  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long QUIET_NANOS =
      TimeUnit.MILLISECONDS.toNanos(1_200); // one look at the DNS
  private static final long LONGEST_LOOK_NANOS = TimeUnit.SECONDS.toNanos(6);

  private final PeerOptions options;
  private final PeerEvents events;
  private final LifeSocket life;
  private final Map<Address, Peer> peers = new ConcurrentHashMap<>();
  private final Map<NodeId, String> certificates = new ConcurrentHashMap<>();
  private final Set<Address> everListed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean open = new AtomicBoolean();
  private final AtomicBoolean lookingUp = new AtomicBoolean();
  private final ExecutorService serving;
  private final ExecutorService dialling;
  private final ScheduledExecutorService pace;
  private volatile NodeId self;
  private volatile boolean searching = true;
  private volatile boolean silent;
  private volatile Set<Address> idle = Set.of();
  private volatile boolean closed;

  /**
   * Begins to listen; nobody is answered or called before {@link #open}.
   *
   * @throws IOException if the address is taken, or is none of this machine
   */
  public PeerNetwork(PeerOptions options, NodeId self, PeerEvents events) throws IOException {
    this.options = options;
    this.self = self;
    this.events = events;
    this.serving = Executors.newCachedThreadPool(threads("from-"));
    this.life = new LifeSocket(options, this::hello, new Told(), serving);
    this.dialling = Executors.newCachedThreadPool(threads("dial-"));
    this.pace = Executors.newSingleThreadScheduledExecutor(threads("pace-"));
    options.addresses().forEach(this::add);
  }

  /** The new one, if there was none. */
  private Optional<Peer> add(Address address) {
    if (address.equals(options.self()) || peers.containsKey(address)) {
      return Optional.empty();
    }
    Peer peer = new Peer(address, options, events, this::hello, this::dial);
    return Optional.ofNullable(peers.putIfAbsent(address, peer) == null ? peer : null);
  }

  private ThreadFactory threads(String name) {
    AtomicLong number = new AtomicLong();
    return task ->
        DaemonThreads.create(task, options.threadPrefix() + name + number.incrementAndGet());
  }

  private void dial(Runnable attempt) {
    try {
      dialling.execute(attempt);
    } catch (RejectedExecutionException ending) {
      PeerLog.LOG.trace("not dialled", ending);
    }
  }

  private Hello hello() {
    return new Hello(options.cluster(), MessageCodec.VERSION, self, options.self());
  }

  /** Answers and calls from now on. */
  public void open() {
    if (!open.compareAndSet(false, true)) {
      return;
    }
    life.open();
    peers.values().forEach(Peer::dial);
    every(options.searchMillis(), this::lookAround);
    if (options.learnsAddresses()) {
      dial(this::lookUp);
      every(LOOK_UP_MILLIS, () -> dial(this::lookUp));
    }
  }

  /** Answers inquiries from now on, even before {@link #open}. */
  public void answerInquiries(Inquiry.Responder responder) {
    life.answerInquiries(responder);
  }

  /** Asks the node at an address, and waits for its answer. Works before {@link #open}. */
  public Inquiry.Reply inquire(Address address, Supplier<Map<String, String>> question) {
    return Inquiry.ask(address, hello(), options, question);
  }

  /** The addresses at which other nodes may be. */
  public List<Address> others() {
    return List.copyOf(peers.keySet());
  }

  private void every(long millis, Runnable task) {
    Future<?> unused = pace.scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
  }

  /** Nodes may be at these addresses too. */
  public void reach(Collection<Address> addresses) {
    List<Peer> found =
        addresses.stream().map(this::add).flatMap(Optional::stream).toList();
    if (!found.isEmpty() && !closed) {
      tellWhere();
      found.forEach(Peer::dial);
    }
  }

  /**
   * Where nodes are, once nobody new has turned up for a while: who is known to this one by the DNS, or has called it. Opens this network.
   */
  public List<Address> lookAbout() {
    open();
    long begun = System.nanoTime();
    long since = begun;
    for (int known = -1;
        System.nanoTime() - since < QUIET_NANOS && System.nanoTime() - begun < LONGEST_LOOK_NANOS;
        LockSupport.parkNanos(LOOK_NANOS)) {
      if (peers.size() != known) {
        known = peers.size();
        since = System.nanoTime();
      }
    }
    return whereNodesAre();
  }

  /** One at a time: the DNS may take long. */
  private void lookUp() {
    if (lookingUp.compareAndSet(false, true)) {
      try {
        List<Address> present = options.lookup().map(Supplier::get).orElse(options.addresses());
        everListed.addAll(present);
        reach(present);
        // without quorum, a silent address may be the only way back to the cluster
        if (!searching
            && peers.entrySet().removeIf(each -> isGone(each.getKey(), each.getValue(), present))) {
          tellWhere();
        }
      } finally {
        lookingUp.set(false);
      }
    }
  }

  /**
   * The DNS may forget a node that lives; then there is a connection to it. A copied table of nodes has the addresses of another
   * cluster, which this node must not disturb when that cluster starts again.
   */
  private boolean isGone(Address address, Peer peer, List<Address> present) {
    boolean gone = !present.contains(address)
        && !idle.contains(address)
        && peer.closeIfLost(everListed.contains(address));
    if (gone) {
      everListed.remove(address);
      events.forgotten(address);
      MembershipLog.LOG.forgotten(NodePorts.of(address));
    }
    return gone;
  }

  private List<Address> whereNodesAre() {
    List<Address> known = new ArrayList<>(peers.keySet());
    known.add(options.self());
    return known;
  }

  /** Synchronized, so that an older list never follows a newer one. */
  private synchronized void tellWhere() {
    events.found(whereNodesAre());
  }

  /** Never throws: a task that has thrown would not be run again. */
  private void lookAround() {
    for (Map.Entry<Address, Peer> each : peers.entrySet()) {
      try {
        each.getValue().lookAround(searching, idle.contains(each.getKey()));
      } catch (RuntimeException | Error failed) {
        PeerLog.LOG.dialFailed(each.getKey(), failed);
      }
    }
  }

  /** The first name in the certificate by which a node that is connected has proved itself. */
  public Optional<String> certificateOf(NodeId node) {
    return Optional.ofNullable(certificates.get(node));
  }

  /** Whether to try vacant addresses often, as a node does that looks for a cluster. */
  public void search(boolean often) {
    searching = often;
  }

  /** These members exchange no heartbeats with this node, so their silence is no reason to reconnect. */
  public void expectSilence(Set<Address> members) {
    idle = Set.copyOf(members);
  }

  /** This node has begun another life: all connections are made anew, and so everybody hears of it. */
  public void become(NodeId next) {
    self = next;
    life.dismissAll();
    peers.values().forEach(Peer::restart);
  }

  /** Sends, or drops the message if there is no connection to this life of a node. */
  public void send(NodeId to, Message message) {
    if (silent) {
      return;
    }
    byte[] frame = MessageCodec.encode(message);
    for (Peer peer : peers.values()) {
      if (peer.send(to, frame)) {
        return;
      }
    }
  }

  /** From now on no message gets through, either way, although connections stay open and new ones are made. */
  public void silence() {
    silent = true;
  }

  /** Ends all connections, and the life socket last. */
  @Override
  public void close() {
    closed = true;
    pace.shutdownNow();
    dialling.shutdownNow();
    peers.values().forEach(Peer::close);
    life.close();
    serving.shutdownNow();
  }

  private final class Told implements LifeSocket.Visitors {

    @Override
    public void came(Hello visitor, Socket socket) {
      options.sockets().peer(socket).ifPresent(name -> proved(visitor, name));
      if (options.learnsAddresses()) {
        reach(List.of(visitor.address()));
      }
      Peer peer = peers.get(visitor.address());
      if (peer != null) {
        peer.called(visitor.node(), socket.getInetAddress());
      }
    }

    private void proved(Hello visitor, String name) {
      if (!name.equals(certificates.put(visitor.node(), name))) {
        PeerLog.LOG.proved(visitor.address(), name);
      }
    }

    @Override
    public void said(Hello visitor, Message message) {
      if (silent) {
        return;
      }
      Peer peer = peers.get(visitor.address());
      if (peer != null) {
        peer.heard(visitor.node());
      }
      events.received(visitor.node(), message);
    }

    @Override
    public void left(Hello visitor) {
      certificates.remove(visitor.node());
      Peer peer = peers.get(visitor.address());
      if (peer != null && !closed) {
        peer.dial();
      }
    }
  }

  public Sockets sockets() {
    return options.sockets();
  }
}
