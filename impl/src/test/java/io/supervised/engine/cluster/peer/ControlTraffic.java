package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.core.EmptyRegistry;
import io.supervised.engine.core.Protocol;
import io.supervised.engine.core.State;
import io.supervised.engine.core.Step;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.core.state.MoveLimits;
import io.supervised.engine.core.state.ProtocolConfig;
import io.supervised.engine.core.state.Timing;
import io.supervised.engine.node.options.RebalanceOptions;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Prints the control traffic of clusters with database discovery and default settings; the arguments are their sizes. Runs
 * the real protocol and codec on a lossless network without latency. Sizes exclude TCP, TLS and the data grid.
 */
final class ControlTraffic {

  private static final int SEGMENTS = 256;
  private static final int TICK_MILLIS = 50;
  private static final int SECONDS = 10;
  private static final ClusterSettings SETTINGS = new ClusterSettings(
      SEGMENTS, "distributed", 1, 3_000, "1 of database", "jdbc", "safe", "all");

  private final Map<NodeId, State> nodes = new LinkedHashMap<>();
  private final Queue<Runnable> inFlight = new ArrayDeque<>();
  private final Map<NodeId, Long> sentBy = new HashMap<>();
  private final Map<List<Member>, Map<Integer, NodeId>> placements = new HashMap<>();
  private long now;
  private long bytes;
  private long heartbeats;

  public static void main(String[] sizes) {
    for (String size : sizes) {
      new ControlTraffic().measure(Integer.parseInt(size));
    }
  }

  private void measure(int size) {
    List<Member> members = IntStream.range(0, size).mapToObj(this::start).toList();
    Epoch first = new Epoch(1, members.get(0).id());
    Map<NodeId, EpochRecord.Enrolled> enrolled = new LinkedHashMap<>();
    members.forEach(
        member -> enrolled.put(member.id(), new EpochRecord.Enrolled(member, first, true)));
    Message commit =
        new Message.Commit(new EpochRecord(first, enrolled, Map.of(), List.of(), first));
    members.forEach(member -> post(member.id(), new Input.Received(first.leader(), commit)));
    gridChanged();
    run();

    run();
    long idleMessages = messages();
    long idleBytes = bytes;
    System.out.printf(
        "%d nodes, idle, per second: %d messages, %d kB; a voter sends %d, another node %d; %d database heartbeats%n",
        size,
        idleMessages / SECONDS,
        bytes / SECONDS / 1_000,
        Collections.max(sentBy.values()) / SECONDS,
        Collections.min(sentBy.values()) / SECONDS,
        heartbeats / SECONDS);

    Member joiner = start(size);
    for (Member member : members) {
      post(joiner.id(), new Input.Connected(member.address(), member.id()));
      post(member.id(), new Input.Connected(joiner.address(), joiner.id()));
    }
    gridChanged();
    run();
    System.out.printf(
        "  a join adds %d messages, %d kB%n",
        messages() - idleMessages, (bytes - idleBytes) / 1_000);

    nodes.remove(joiner.id());
    members.forEach(member -> post(member.id(), new Input.Refused(joiner.address(), time())));
    run();
    System.out.printf(
        "  a crash adds %d messages, %d kB%n",
        messages() - idleMessages, (bytes - idleBytes) / 1_000);
  }

  private long messages() {
    return sentBy.values().stream().mapToLong(Long::longValue).sum();
  }

  private Time time() {
    return new Time(now, now);
  }

  private Member start(int number) {
    UUID id = new UUID(1, number);
    Address address = new Address("10.0." + number / 250 + "." + number % 250, 18_000);
    Member member = new Member(
        new NodeId(id),
        "node-" + number,
        address,
        id,
        SETTINGS,
        FormatLevels.announce(Set.of(), FormatGate.CURRENT));
    ClusterHosts hosts = new ClusterHosts(List.of(address), 1, 15_000, true, 30_000);
    nodes.put(
        member.id(),
        new State(
            new ProtocolConfig(
                Timing.of(SETTINGS.lease()),
                hosts,
                true,
                false,
                false,
                MoveLimits.of(RebalanceOptions.defaults().maxConcurrent(), 0, 0)),
            member,
            time()));
    return member;
  }

  private void gridChanged() {
    GridView view = new GridView(
        now, nodes.keySet().stream().map(NodeId::incarnation).collect(Collectors.toSet()));
    Placement placement =
        eligible -> placements.computeIfAbsent(eligible, ControlTraffic::placeSegments);
    nodes.keySet().forEach(node -> post(node, new Input.GridChanged(placement, view)));
  }

  /** Rendezvous hashing, so that a join moves only the joiner's share. */
  private static Map<Integer, NodeId> placeSegments(List<Member> eligible) {
    Map<Integer, NodeId> owners = new HashMap<>();
    IntStream.range(0, SEGMENTS)
        .forEach(segment -> eligible.stream()
            .map(Member::id)
            .max(Comparator.comparingLong(
                id -> new SplittableRandom((long) id.hashCode() * SEGMENTS + segment).nextLong()))
            .ifPresent(id -> owners.put(segment, id)));
    return owners;
  }

  private void run() {
    sentBy.clear();
    bytes = 0;
    heartbeats = 0;
    for (long end = now + SECONDS * 1_000; now < end; now += TICK_MILLIS) {
      nodes.keySet().forEach(node -> post(node, new Input.Tick()));
      while (!inFlight.isEmpty()) {
        inFlight.remove().run();
      }
    }
    if (!nodes.values().stream()
        .allMatch(node -> node.hasQuorum() && node.members().size() == nodes.size())) {
      throw new IllegalStateException("the cluster has not settled");
    }
  }

  private void post(NodeId node, Input.Event event) {
    inFlight.add(() -> nodes.computeIfPresent(node, (id, state) -> {
      Step step = Protocol.step(EmptyRegistry.verify(state), new Input(time(), event));
      step.effects().forEach(effect -> perform(node, effect));
      return step.state();
    }));
  }

  private void perform(NodeId node, Effect effect) {
    if (effect instanceof Effect.Send send) {
      sentBy.merge(node, 1L, Long::sum);
      bytes += Integer.BYTES + MessageCodec.encode(send.message()).length;
      post(send.to(), new Input.Received(node, send.message()));
    } else if (effect instanceof Effect.Heartbeat heartbeat && heartbeat.row().claims()) {
      heartbeats++;
      post(node, new Input.TableRead(heartbeat, heartbeat.generation(), List.of()));
    } else if (effect instanceof Effect.OpenSegment open) {
      post(node, new Input.SegmentOpened(open.segment(), open.token()));
    } else if (effect instanceof Effect.CloseSegment close) {
      post(node, new Input.SegmentClosed(close.segment(), close.token(), 1));
    } else if (effect instanceof Effect.AwaitIdle command) {
      post(node, new Input.SegmentIdle(command));
    }
  }
}
