package io.supervised.engine.core;

import io.supervised.Token;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.message.Effect.CloseSegment;
import io.supervised.engine.core.message.Effect.LeaseValid;
import io.supervised.engine.core.message.Effect.OpenSegment;
import io.supervised.engine.core.message.Effect.RetryAfter;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Input.Event;
import io.supervised.engine.core.message.Input.Received;
import io.supervised.engine.core.message.Input.SegmentClosed;
import io.supervised.engine.core.message.Input.SegmentIdle;
import io.supervised.engine.core.message.Input.SegmentOpened;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Renew;
import io.supervised.engine.core.message.Message.Renewed;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.core.state.MoveLimits;
import io.supervised.engine.core.state.ProtocolConfig;
import io.supervised.engine.core.state.Timing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A snapshot of a few nodes and the messages in flight, for the exhaustive search. Every step makes a copy. All clocks are
 * equal, and leases are renewed without delay between connected nodes.
 */
final class ClusterSnapshot {

  static final int SEGMENTS = 2;
  private static final ClusterSettings SETTINGS =
      new ClusterSettings(SEGMENTS, "replicated", 1, 300, "", "none", "safe", "all");

  private final int nodes;
  private final State[] states;
  private final boolean[] dead;
  private final boolean[] cutOff;
  private final boolean[][] noticed;
  private final Time[] leases;
  private final List<Map<Integer, Token>> open;
  private final List<Deque<Event>> pendingEvents;
  private final Map<Integer, Deque<Message>> links;
  private final Map<Integer, Token> greatest;
  private long now;
  private int faults;

  /** Creates new nodes. */
  ClusterSnapshot(int nodes) {
    this.nodes = nodes;
    this.states = new State[nodes];
    this.dead = new boolean[nodes];
    this.cutOff = new boolean[nodes];
    this.noticed = new boolean[nodes][nodes];
    this.leases = new Time[nodes];
    this.open = new ArrayList<>();
    this.pendingEvents = new ArrayList<>();
    this.links = new TreeMap<>();
    this.greatest = new HashMap<>();
    List<Address> addresses = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      addresses.add(World.address(node));
    }
    ProtocolConfig config = new ProtocolConfig(
        new Timing(300, 24, 20),
        new ClusterHosts(addresses, nodes, 0, false, 0),
        false,
        false,
        false,
        new MoveLimits(1, 0, 0, 100));
    for (int node = 0; node < nodes; node++) {
      Member self = new Member(
          id(node), "n" + node, addresses.get(node), new UUID(0, node), SETTINGS, Set.of());
      states[node] = new State(config, self, time());
      leases[node] = Time.NEVER;
      open.add(new TreeMap<>());
      pendingEvents.add(new ArrayDeque<>());
    }
  }

  private ClusterSnapshot(ClusterSnapshot other) {
    nodes = other.nodes;
    states = other.states.clone();
    dead = other.dead.clone();
    cutOff = other.cutOff.clone();
    noticed = new boolean[nodes][];
    leases = other.leases.clone();
    open = new ArrayList<>();
    pendingEvents = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      noticed[node] = other.noticed[node].clone();
      open.add(new TreeMap<>(other.open.get(node)));
      pendingEvents.add(new ArrayDeque<>(other.pendingEvents.get(node)));
    }
    links = new TreeMap<>();
    other.links.forEach((link, messages) -> links.put(link, new ArrayDeque<>(messages)));
    greatest = new HashMap<>(other.greatest);
    now = other.now;
    faults = other.faults;
  }

  private static NodeId id(int node) {
    return new NodeId(new UUID(0, 16L * (node + 1)));
  }

  private static int node(NodeId id) {
    return (int) (id.incarnation().getLeastSignificantBits() / 16) - 1;
  }

  private Time time() {
    return new Time(1_000 + now, 1_000_000 + now);
  }

  int faults() {
    return faults;
  }

  State state(int node) {
    return states[node];
  }

  boolean runsEverythingOnce() {
    for (int segment = 0; segment < SEGMENTS; segment++) {
      long times = 0;
      for (int node = 0; node < nodes; node++) {
        times += !dead[node] && open.get(node).containsKey(segment) ? 1 : 0;
      }
      if (times != 1) {
        return false;
      }
    }
    return true;
  }

  /** All possible successors. */
  List<ClusterSnapshot> next(int maxFaults) {
    List<ClusterSnapshot> next = new ArrayList<>();
    for (int link : links.keySet()) {
      next.add(copy(after -> after.deliver(link)));
    }
    for (int node = 0; node < nodes; node++) {
      int at = node;
      if (dead[at]) {
        continue;
      }
      if (!pendingEvents.get(at).isEmpty()) {
        next.add(copy(after -> after.handle(at, after.pendingEvents.get(at).remove())));
      }
      for (int other = 0; other < nodes; other++) {
        int gone = other;
        if (dead[gone] && !noticed[at][gone] && !cutOff[at]) {
          next.add(copy(after -> after.notice(at, gone)));
        }
      }
      if (faults < maxFaults) {
        next.add(copy(after -> after.kill(at)));
        if (!cutOff[at]) {
          next.add(copy(after -> after.cutOff(at)));
        }
      }
    }
    next.add(copy(ClusterSnapshot::pass));
    return next;
  }

  private interface Transition {
    void on(ClusterSnapshot after);
  }

  private ClusterSnapshot copy(Transition transition) {
    ClusterSnapshot after = new ClusterSnapshot(this);
    transition.on(after);
    return after;
  }

  ClusterSnapshot with(int node, Event event) {
    return copy(after -> after.handle(node, event));
  }

  /** Advances the clock, and ticks all nodes. */
  void pass() {
    now += 60;
    for (int node = 0; node < nodes; node++) {
      handle(node, new Input.Tick());
    }
  }

  /** Advances the clock, and ticks only the first nodes; the others have not started. */
  ClusterSnapshot laterFor(int first) {
    return copy(after -> {
      after.now += 40;
      for (int node = 0; node < first; node++) {
        after.handle(node, new Input.Tick());
      }
    });
  }

  private void deliver(int link) {
    Deque<Message> messages = Objects.requireNonNull(links.get(link));
    Message message = messages.remove();
    if (messages.isEmpty()) {
      links.remove(link);
    }
    int from = link / nodes;
    int to = link % nodes;
    if (!cutOff[from] && !cutOff[to]) {
      handle(to, new Received(id(from), message));
    }
  }

  private void kill(int node) {
    faults++;
    dead[node] = true;
    open.get(node).clear();
    pendingEvents.get(node).clear();
  }

  private void cutOff(int node) {
    faults++;
    cutOff[node] = true;
  }

  private void notice(int node, int gone) {
    noticed[node][gone] = true;
    handle(node, new Input.Refused(World.address(gone), time()));
  }

  private void handle(int node, Event event) {
    if (dead[node]) {
      return;
    }
    if (event instanceof SegmentClosed closed) {
      open.get(node).remove(closed.segment());
    }
    Step step = Protocol.step(EmptyRegistry.verify(states[node]), new Input(time(), event));
    states[node] = step.state();
    step.effects().forEach(effect -> perform(node, effect));
  }

  private void perform(int node, Effect effect) {
    if (effect instanceof Send send) {
      send(node, node(send.to()), send.message());
    } else if (effect instanceof LeaseValid valid) {
      leases[node] = valid.until();
    } else if (effect instanceof OpenSegment opening) {
      open(node, opening.segment(), opening.token());
    } else if (effect instanceof CloseSegment closing) {
      pendingEvents.get(node).remove(new SegmentOpened(closing.segment(), closing.token()));
      soon(node, closing.segment(), new SegmentClosed(closing.segment(), closing.token(), 1));
    } else if (effect instanceof AwaitIdle request) {
      SegmentIdle idle = new SegmentIdle(request);
      if (!pendingEvents.get(node).contains(idle)) {
        pendingEvents.get(node).add(idle);
      }
    } else if (effect instanceof RetryAfter) {
      throw new IllegalStateException("nothing closes by itself here");
    }
  }

  private void send(int from, int to, Message message) {
    boolean lost = dead[to] || cutOff[from] || cutOff[to] || !states[to].id().equals(id(to));
    if (lost || message instanceof Message.Table) {
      return;
    }
    if (message instanceof Renew || message instanceof Renewed) {
      handle(to, new Received(id(from), message));
    } else {
      Deque<Message> link = links.computeIfAbsent(from * nodes + to, none -> new ArrayDeque<>());
      if (!link.contains(message)) {
        link.add(message); // unless it is a resend of one still in flight
      }
    }
  }

  private void open(int node, int segment, Token token) {
    for (int other = 0; other < nodes && segment != HeldSegments.LOCAL; other++) {
      if (!dead[other] && open.get(other).containsKey(segment) && time().isBefore(leases[other])) {
        throw new Violation("S2", segment + " opens on " + node + " and is open on " + other);
      }
    }
    Token last = segment == HeldSegments.LOCAL ? null : greatest.put(segment, token);
    if (last != null && last.compareTo(token) >= 0) {
      throw new Violation("S4", segment + ": " + token + " after " + last);
    }
    open.get(node).put(segment, token);
    soon(node, segment, new SegmentOpened(segment, token));
  }

  /**
   * Queues the event to occur in any order with the others. An event of a local segment concerns no other node, and is handled
   * immediately.
   */
  private void soon(int node, int segment, Event event) {
    if (segment == HeldSegments.LOCAL) {
      handle(node, event);
    } else {
      pendingEvents.get(node).add(event);
    }
  }

  /** A hash that is equal for equal snapshots. */
  long fingerprint() {
    long print = 17 + now;
    for (int node = 0; node < nodes; node++) {
      print = mix(print, dead[node] ? 1 : 2);
      print = mix(print, cutOff[node] ? 1 : 2);
      print = mix(print, java.util.Arrays.hashCode(noticed[node]));
      print = mix(print, open.get(node).hashCode());
      print = mix(print, List.copyOf(pendingEvents.get(node)).hashCode());
      print = mix(print, leases[node].hashCode());
      State state = states[node];
      for (Object part : new Object[] {
        state.status(),
        state.peers(),
        state.epoch() == null ? 0 : state.epoch(),
        state.proposer(),
        state.voterState(),
        state.lease(),
        state.heldSegments(),
        state.acceptingMembers(),
        state.draining(),
        state.assignment()
      }) {
        print = mix(print, Objects.hashCode(part));
      }
    }
    for (Map.Entry<Integer, Deque<Message>> link : links.entrySet()) {
      print = mix(print, link.getKey());
      print = mix(print, List.copyOf(link.getValue()).hashCode());
    }
    return print;
  }

  private static long mix(long print, long more) {
    long mixed = (print ^ more) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 29);
  }

  /** Sets the consistent hash of every node to these nodes. */
  ClusterSnapshot placing(Set<Integer> on) {
    Placement placement = eligible -> {
      List<NodeId> able = eligible.stream()
          .map(Member::id)
          .filter(id -> on.contains(node(id)))
          .sorted()
          .toList();
      Map<Integer, NodeId> owners = new TreeMap<>();
      for (int segment = 0; segment < SEGMENTS && !able.isEmpty(); segment++) {
        owners.put(segment, able.get(segment % able.size()));
      }
      return owners;
    };
    Set<UUID> data = new java.util.HashSet<>();
    for (State state : states) {
      data.add(state.self().data());
    }
    GridView view = new GridView(1, data);
    ClusterSnapshot after = this;
    for (int node = 0; node < nodes; node++) {
      after = after.with(node, new Input.GridChanged(placement, view));
    }
    return after;
  }

  /** Delivers all messages and events, without faults, until none is in flight. */
  ClusterSnapshot deliverAll() {
    ClusterSnapshot after = copy(none -> {});
    for (int step = 0; step < 10_000; step++) {
      if (!after.links.isEmpty()) {
        after.deliver(after.links.keySet().iterator().next());
        continue;
      }
      boolean idle = true;
      for (int node = 0; node < nodes; node++) {
        if (!after.pendingEvents.get(node).isEmpty()) {
          after.handle(node, after.pendingEvents.get(node).remove());
          idle = false;
        }
      }
      if (idle) {
        return after;
      }
    }
    throw new IllegalStateException("no end");
  }
}
