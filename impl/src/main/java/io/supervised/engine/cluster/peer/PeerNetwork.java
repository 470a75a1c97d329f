package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages a node's control connections. Each node keeps one outbound connection to every other, and is notified immediately when
 * an inbound one breaks. Thread-safe.
 */
public final class PeerNetwork implements AutoCloseable {

  /** The JDK itself caches DNS answers for 30 s. */
  private static final long LOOK_UP_MILLIS = 1_000;

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long QUIET_NANOS =
      TimeUnit.MILLISECONDS.toNanos(1_200); // covers one DNS lookup
  private static final long MAX_DISCOVERY_NANOS = TimeUnit.SECONDS.toNanos(6);

  private final PeerOptions options;
  private final PeerEvents events;
  private final LifeSocket lifeSocket;
  private final Map<Address, Peer> peers = new ConcurrentHashMap<>();
  private final Map<NodeId, String> certificates = new ConcurrentHashMap<>();
  private final Set<Address> everListed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean open = new AtomicBoolean();
  private final AtomicBoolean lookingUp = new AtomicBoolean();
  private final ExecutorService serving;
  private final ExecutorService dialling;
  private final ScheduledThreadPoolExecutor scheduler;
  private volatile NodeId self;
  private volatile boolean searching = true;
  private volatile boolean silent;
  private volatile Set<Address> idle = Set.of();
  private volatile boolean closed;
  private final Object pacing = new Object();
  private @Nullable Future<?> nextCheck; // guarded by pacing

  /**
   * Binds the life socket. Except for inquiries, no connection is answered or initiated before {@link #open}.
   *
   * @throws IOException if the address is in use, or does not belong to this machine
   */
  public PeerNetwork(PeerOptions options, NodeId self, PeerEvents events) throws IOException {
    this.options = options;
    this.self = self;
    this.events = events;
    this.serving = Executors.newCachedThreadPool(threads("from-"));
    this.lifeSocket = new LifeSocket(options, this::hello, new InboundHandler(), serving);
    this.dialling = ThreadPools.forBursts(threads("dial-"));
    this.scheduler = new ScheduledThreadPoolExecutor(1, threads("pace-"));
    scheduler.setRemoveOnCancelPolicy(true);
    options.addresses().forEach(this::add);
  }

  /** Returns the new peer if the address had none. */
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
    ThreadPools.offer(dialling, attempt);
  }

  private Hello hello() {
    return new Hello(options.cluster(), MessageCodec.VERSION, self, options.self());
  }

  /** Starts to accept and initiate connections. */
  public void open() {
    if (!open.compareAndSet(false, true)) {
      return;
    }
    lifeSocket.open();
    peers.values().forEach(Peer::dial);
    checkPeersIn(options.searchMillis());
    if (options.learnsAddresses()) {
      dial(this::lookUp);
      var _ = scheduler.scheduleWithFixedDelay(
          () -> dial(this::lookUp), LOOK_UP_MILLIS, LOOK_UP_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Starts to answer inquiries, even before {@link #open}. */
  public void answerInquiries(Inquiry.Responder responder) {
    lifeSocket.answerInquiries(responder);
  }

  /** Asks the node at an address, and waits for its answer. Works before {@link #open}. */
  public Inquiry.Reply inquire(Address address, Supplier<Map<String, String>> question) {
    return Inquiry.ask(address, hello(), options, question);
  }

  /** Asks all addresses at once, and returns their replies in the same order. */
  public List<Inquiry.Reply> inquire(
      Collection<Address> addresses, Supplier<Map<String, String>> question)
      throws InterruptedException {
    return atEach(addresses, address -> inquire(address, question));
  }

  /** Asks each of the {@link #others} who is there. */
  public List<Inquiry.Reply> greet() throws InterruptedException {
    return inquire(others(), () -> Map.of(Inquiry.GREETING, ""));
  }

  /**
   * Refuses this node if a node with its cluster name authenticates differently. Works before {@link #open}.
   *
   * @throws io.supervised.StartupException if one of the addresses has such a node
   */
  public void requireNoOutsider(List<Address> addresses) throws InterruptedException {
    int found = atEach(
            addresses,
            address -> !address.equals(options.self()) && Outsiders.isAt(address, hello(), options))
        .indexOf(true);
    if (found >= 0) {
      throw PeerLog.LOG.otherCredentials(NodePorts.of(addresses.get(found)), options.cluster());
    }
  }

  private <V> List<V> atEach(Collection<Address> addresses, Function<Address, V> action)
      throws InterruptedException {
    List<Callable<V>> tasks = addresses.stream()
        .<Callable<V>>map(address -> () -> action.apply(address))
        .toList();
    List<V> results = new ArrayList<>();
    ExecutorService asking = Executors.newCachedThreadPool(threads("ask-"));
    try {
      for (Future<V> result : asking.invokeAll(tasks)) {
        results.add(Waits.get(result));
      }
    } catch (ExecutionException failed) {
      throw new IllegalStateException(failed.getCause());
    } finally {
      asking.shutdownNow();
    }
    return results;
  }

  /** The addresses at which other nodes may be. */
  public List<Address> others() {
    return List.copyOf(peers.keySet());
  }

  /** Adds addresses at which nodes may be. */
  public void addAddresses(Collection<Address> addresses) {
    List<Peer> found =
        addresses.stream().map(this::add).flatMap(Optional::stream).toList();
    if (!found.isEmpty() && !closed) {
      reportAddresses();
      found.forEach(Peer::dial);
    }
  }

  /**
   * Opens this network, and returns the known addresses once no new one has appeared for a while. They come from the DNS or from
   * inbound connections.
   */
  public List<Address> discoverAddresses() {
    open();
    long begun = System.nanoTime();
    long since = begun;
    for (int known = -1;
        System.nanoTime() - since < QUIET_NANOS && System.nanoTime() - begun < MAX_DISCOVERY_NANOS;
        LockSupport.parkNanos(POLL_NANOS)) {
      if (peers.size() != known) {
        known = peers.size();
        since = System.nanoTime();
      }
    }
    return knownAddresses();
  }

  /** Runs one lookup at a time, because the DNS may be slow. */
  private void lookUp() {
    if (lookingUp.compareAndSet(false, true)) {
      try {
        List<Address> present = options.lookup().map(Supplier::get).orElse(options.addresses());
        everListed.addAll(present);
        addAddresses(present);
        // without quorum, a silent address may be the only way back to the cluster
        if (!searching
            && peers.entrySet().removeIf(each -> isGone(each.getKey(), each.getValue(), present))) {
          reportAddresses();
        }
      } finally {
        lookingUp.set(false);
      }
    }
  }

  /**
   * An address that the DNS drops is kept while its node is connected. A copied table of nodes has the addresses of another
   * cluster, which this node must not disturb when that cluster starts again.
   */
  private boolean isGone(Address address, Peer peer, List<Address> present) {
    boolean gone = !present.contains(address)
        && !idle.contains(address)
        && peer.closeIfLost(everListed.contains(address));
    if (gone) {
      everListed.remove(address);
      events.forgotten(address);
      PeerLog.LOG.forgotten(NodePorts.of(address));
    }
    return gone;
  }

  private List<Address> knownAddresses() {
    List<Address> known = new ArrayList<>(peers.keySet());
    known.add(options.self());
    return known;
  }

  /** Synchronized, so that an older list never follows a newer one. */
  private synchronized void reportAddresses() {
    events.addressesChanged(knownAddresses());
  }

  /** Replaces the pending check. */
  private void checkPeersIn(long millis) {
    synchronized (pacing) {
      try {
        Future<?> replaced = nextCheck;
        // periodic, so that the checks continue if one fails to schedule the next
        nextCheck = scheduler.scheduleWithFixedDelay(
            this::dialDuePeers, millis, options.searchMillis(), TimeUnit.MILLISECONDS);
        if (replaced != null) {
          replaced.cancel(false);
        }
      } catch (RejectedExecutionException ending) {
        PeerLog.LOG.trace("not dialled", ending);
      }
    }
  }

  /**
   * Checks again when the next attempt can be due. An attempt that begins in between is not repeated within the timeout, which therefore bounds the
   * pause. Never throws: a task that has thrown would not be run again.
   */
  private void dialDuePeers() {
    boolean often = searching;
    Set<Address> quiet = idle;
    long pause = often ? 0 : options.timeoutMillis();
    for (Map.Entry<Address, Peer> each : peers.entrySet()) {
      try {
        pause = Math.min(pause, each.getValue().dialIfDue(often, quiet.contains(each.getKey())));
      } catch (RuntimeException | Error failed) {
        PeerLog.LOG.dialFailed(each.getKey(), failed);
      }
    }
    synchronized (pacing) {
      if (pause > options.searchMillis() && !searching && quiet.equals(idle)) {
        try {
          checkPeersIn(pause);
        } catch (OutOfMemoryError notScheduled) {
          // the present schedule continues
        }
      }
    }
  }

  /** The first name in the certificate with which a connected node has authenticated. */
  public Optional<String> certificateOf(NodeId node) {
    return Optional.ofNullable(certificates.get(node));
  }

  /** Sets whether to try vacant addresses often, as a node does while it looks for a cluster. */
  public void setSearching(boolean often) {
    boolean begins = often && !searching;
    searching = often;
    if (begins && open.get()) {
      checkPeersIn(0);
    }
  }

  /** These members exchange no heartbeats with this node, so their silence is no reason to reconnect. */
  public void expectSilence(Set<Address> members) {
    boolean expectsMore = !members.containsAll(idle);
    idle = Set.copyOf(members);
    if (expectsMore && open.get()) {
      checkPeersIn(0);
    }
  }

  /** Switches to a new incarnation, and re-establishes all connections so that every peer learns of it. */
  public void switchIncarnation(NodeId next) {
    self = next;
    lifeSocket.closeConnections();
    peers.values().forEach(Peer::restart);
  }

  /** Sends the message, or drops it if there is no connection to this incarnation. */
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

  /** Drops all further messages in both directions, although connections stay open and new ones are made. */
  public void silence(boolean on) {
    silent = on;
  }

  public boolean isClosed() {
    return closed;
  }

  /** Ends all connections, and the life socket last. */
  @Override
  public void close() {
    closed = true;
    scheduler.shutdownNow();
    dialling.shutdownNow();
    peers.values().forEach(Peer::close);
    lifeSocket.close();
    serving.shutdownNow();
  }

  private final class InboundHandler implements LifeSocket.InboundListener {

    @Override
    public void onConnected(Hello remote, Socket socket) {
      options.sockets().peerName(socket).ifPresent(name -> recordCertificate(remote, name));
      if (options.learnsAddresses()) {
        addAddresses(List.of(remote.address()));
      }
      Peer peer = peers.get(remote.address());
      if (peer != null) {
        peer.onInboundConnection(remote.node(), socket.getInetAddress());
      }
    }

    private void recordCertificate(Hello remote, String name) {
      if (!name.equals(certificates.put(remote.node(), name))) {
        PeerLog.LOG.authenticated(remote.address(), name);
      }
    }

    @Override
    public void onMessage(Hello remote, Message message) {
      if (silent) {
        return;
      }
      Peer peer = peers.get(remote.address());
      if (peer != null) {
        peer.onMessage(remote.node());
      }
      events.received(remote.node(), message);
    }

    @Override
    public void onDisconnected(Hello remote) {
      certificates.remove(remote.node());
      Peer peer = peers.get(remote.address());
      if (peer != null && !closed) {
        peer.dial();
      }
    }
  }

  public NodeSocketFactory sockets() {
    return options.sockets();
  }
}
