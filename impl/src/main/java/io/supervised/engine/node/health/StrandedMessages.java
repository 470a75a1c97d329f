package io.supervised.engine.node.health;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.segment.directory.ChildNames;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Reports the outboxes of everyNode children whose node has left, for a day. One member scans for the whole cluster. Thread-safe. */
public final class StrandedMessages {

  public static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final Duration LISTED = Duration.ofDays(1);

  private final Supplier<State> state;
  private final ChildNames names;
  private final ChildRegistry registry;

  /** An epoch, not its members, because a node can join and leave between two checks. */
  private volatile Epoch scannedFor = Epoch.NONE;

  private volatile NavigableMap<String, Outbox> stranded = new TreeMap<>();

  /** The nodes that have left. The registry may have the state of a child without its entry, because no reply waits for that. */
  private final Set<String> departed = ConcurrentHashMap.newKeySet();

  private record Outbox(int messages, Instant since) {}

  public StrandedMessages(Supplier<State> state, ChildNames names, ChildRegistry registry) {
    this.state = state;
    this.names = names;
    this.registry = registry;
  }

  /** Notes that a node has left. Never blocks. */
  public void onDeparted(String node) {
    if (names.beans().stream().anyMatch(SupervisedBean::everyNode)) {
      departed.add(node);
    }
  }

  /** Scans after a change of membership. Blocks; to be called periodically, one call at a time. */
  public void check() {
    State now = state.get();
    if ((!scannedFor.equals(now.base()) || !departed.isEmpty())
        && names.beans().stream().anyMatch(SupervisedBean::everyNode)
        && now.hasQuorum()
        && registry.isOpen()) {
      update(now);
    }
  }

  private void update(State now) {
    try {
      NavigableMap<String, Outbox> before = stranded;
      Set<String> left = Set.copyOf(departed);
      stranded =
          now.members().get(0).id().equals(now.self().id()) ? scan(now, left) : new TreeMap<>();
      if (now.base().equals(state.get().base())) { // else a node may have left after this epoch
        departed.removeAll(left);
      }
      scannedFor = now.base();
      if (!before.keySet().containsAll(stranded.keySet())) {
        problem().ifPresent(problem -> EngineLog.LOG.warn(problem.message()));
      }
    } catch (RuntimeException unavailable) {
      EngineLog.LOG.debug("The scan for stranded messages failed, and is repeated", unavailable);
    }
  }

  private NavigableMap<String, Outbox> scan(State now, Set<String> left) {
    Set<String> children = new HashSet<>(stranded.keySet());
    left.forEach(node -> names
        .declaredOn(node)
        .getOrDefault(HeldSegments.LOCAL, List.of())
        .forEach(child -> children.add(child.name())));
    registry.listings().forEachResident((child, entry) -> {
      if (names.nodeIn(child) != null) {
        children.add(child);
      }
    });
    NavigableMap<String, Outbox> found = new TreeMap<>();
    for (String child : children) {
      if (now.memberNamed(requireNonNull(names.nodeIn(child))).isPresent()) {
        continue;
      }
      ChildEntry entry =
          registry.read(child, Consistency.ACKNOWLEDGED).orElseGet(ChildEntry::declared);
      if (entry.shouldRun()) {
        int messages = PendingWork.of(registry.readRecord(child, entry.desired().startId()))
            .messages();
        if (messages > 0) {
          found.put(child, stranded.getOrDefault(child, new Outbox(messages, Instant.now())));
        }
      }
    }
    return found;
  }

  public Optional<Problem> problem() {
    Instant expired = Instant.now().minus(LISTED);
    List<Map.Entry<String, Outbox>> listed = stranded.entrySet().stream()
        .filter(each -> each.getValue().since().isAfter(expired))
        .toList();
    long count = listed.stream().mapToLong(each -> each.getValue().messages()).sum();
    return listed.stream()
        .findFirst()
        .map(first -> new Problem(
            "messages-dropped",
            LedgerLog.LOG.stranded(count, first.getKey()),
            count,
            first.getValue().since()));
  }
}
