package io.supervised.faults.schedule;

import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.faults.network.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Draws the details of a fault. */
final class FaultMaker {

  private static final List<Duration> DOWNTIMES = List.of(
      Duration.ofMillis(50), Duration.ofMillis(500), Duration.ofSeconds(2), Duration.ofSeconds(5));
  private static final List<Duration> CLOCK_ERRORS = List.of(
      Duration.ofSeconds(2), Duration.ofMinutes(1), Duration.ofHours(2), Duration.ofDays(400));
  private static final int MOST_FLAPS = 6;
  private static final int MOST_LOSS = 60;

  private final ScheduleOptions options;
  private final SplittableRandom random;

  FaultMaker(ScheduleOptions options, SplittableRandom random) {
    this.options = options;
    this.random = random;
  }

  Fault make(FaultKind kind) {
    return switch (kind) {
      case KILL -> new ProcessFault.Kill(node(), downtime());
      case KILL_PAIR -> pair();
      case KILL_COORDINATOR -> new ProcessFault.KillCoordinator(downtime());
      case KILL_ALL -> new ProcessFault.KillAll(downtime());
      case PAUSE -> new ProcessFault.Pause(node(), length());
      case RESTART -> new ProcessFault.Restart(node(), downtime());
      case SPLIT -> new NetworkFault.Partition(kind, nodes(minority()), length());
      case EVEN_SPLIT -> new NetworkFault.Partition(kind, nodes(options.nodes() / 2), length());
      case MUTE -> new NetworkFault.Mute(node(), length());
      case DEAF -> new NetworkFault.Deaf(node(), length());
      case BRIDGE -> bridge();
      case LINK -> brokenLinks();
      case RELAPSE -> relapse();
      case FLAP ->
        new NetworkFault.Flap(node(), millis(100, 2000), millis(100, 2000), times(MOST_FLAPS));
      case LOSS -> new NetworkFault.Loss(node(), times(MOST_LOSS), length());
      case UNPLUG -> new NetworkFault.Unplug(node(), length());
      case STUTTER -> new MachineFault.Stutter(node(), length());
      case TAKEN_CORE -> new MachineFault.TakenCore(length());
      case BUSY_DISK -> new MachineFault.BusyDisk(length());
      case WRONG_CLOCK -> new MachineFault.WrongClock(node(), ahead(), length());
    };
  }

  private Fault pair() {
    List<Integer> pair = List.copyOf(nodes(2));
    return new ProcessFault.KillPair(pair.get(0), pair.get(1), downtime());
  }

  private Fault bridge() {
    int middle = node();
    Set<Integer> side = new TreeSet<>();
    while (side.isEmpty()) {
      side = nodes((options.nodes() - 1) / 2);
      side.remove(middle);
    }
    return new NetworkFault.Bridge(middle, side, length());
  }

  /** Half of these faults stay among the last nodes, which are the unlisted ones, and most outlast the limit of three leases. */
  private Fault brokenLinks() {
    int count = options.nodes();
    int first = count >= 5 && random.nextBoolean() ? (count + 3) / 2 : 1;
    List<Integer> ends =
        new ArrayList<>(IntStream.rangeClosed(first, count).boxed().toList());
    int node = ends.remove(/* index */ random.nextInt(ends.size()));
    int[] ports = {Link.ALL_PORTS, options.port(), options.port() + NodePorts.LIFE_OFFSET};
    int port = ports[random.nextInt(ports.length)];
    Set<Link> links = new LinkedHashSet<>();
    for (int left = count >= 5 ? times(2) : 1; left > 0 && !ends.isEmpty(); left--) {
      Link link = new Link(node, ends.remove(/* index */ random.nextInt(ends.size())), port);
      links.addAll(random.nextBoolean() ? List.of(link) : List.of(link, link.back()));
    }
    return new NetworkFault.BrokenLinks(
        links, random.nextInt(4) == 0 ? length() : options.lease().multipliedBy(4));
  }

  /** Each partition lasts until both sides have a view of their own, and the next one interrupts the return of the same node. */
  private Fault relapse() {
    int node = node();
    List<Set<Link>> cuts = new ArrayList<>();
    while (cuts.size() < MOST_FLAPS) {
      int other = 1 + (node + random.nextInt(options.nodes() - 1)) % options.nodes();
      cuts.add(
          switch (random.nextInt(4)) {
            case 0 -> Links.around(node, options.nodes());
            case 1 ->
              random.nextBoolean()
                  ? Links.from(node, options.nodes())
                  : Links.to(node, options.nodes());
            default -> Links.between(Set.of(node), Set.of(other));
          });
    }
    int lease = (int) options.lease().toMillis();
    return new NetworkFault.Relapse(cuts, millis(3 * lease, 4 * lease), millis(lease / 2, lease));
  }

  /** Less than half of the nodes. */
  private int minority() {
    return times((options.nodes() - 1) / 2);
  }

  private Set<Integer> nodes(int count) {
    Set<Integer> nodes = new TreeSet<>();
    while (nodes.size() < count) {
      nodes.add(node());
    }
    return nodes;
  }

  private int node() {
    return 1 + random.nextInt(options.nodes());
  }

  private int times(int most) {
    return 1 + random.nextInt(most);
  }

  private Duration downtime() {
    return DOWNTIMES.get(random.nextInt(DOWNTIMES.size()));
  }

  private Duration ahead() {
    Duration ahead = CLOCK_ERRORS.get(random.nextInt(CLOCK_ERRORS.size()));
    return random.nextBoolean() ? ahead : ahead.negated();
  }

  private Duration length() {
    List<Duration> lengths = options.lengths();
    return lengths.get(random.nextInt(lengths.size()));
  }

  private Duration millis(int least, int most) {
    return Duration.ofMillis(random.nextInt(least, most + 1));
  }
}
