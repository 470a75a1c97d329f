package io.supervised.engine.node;

import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.delivery.NodeDeliveries;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.Consistency;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reports the outboxes of everyNode children whose node has left, for a day. One member scans for the whole cluster. Thread-safe. */
final class StrandedMessages {

  static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final Duration LISTED = Duration.ofDays(1);

  private final NodeWiring parts;
  private final AtomicBoolean scanning = new AtomicBoolean();
  private volatile List<Member> scannedFor = List.of();
  private volatile NavigableMap<String, Outbox> stranded = new TreeMap<>();

  private record Outbox(int messages, Instant since) {}

  StrandedMessages(NodeWiring parts) {
    this.parts = parts;
  }

  /** Scans after a change of membership. To be called periodically. */
  void check() {
    State now = parts.loop.state();
    if (!scannedFor.equals(now.members())
        && parts.names.beans().stream().anyMatch(SupervisedBean::everyNode)
        && now.hasQuorum()
        && parts.registry.isOpen()
        && scanning.compareAndSet(false, true)) {
      parts.threads.internalCallbacks().execute(() -> update(now));
    }
  }

  private void update(State now) {
    try {
      NavigableMap<String, Outbox> before = stranded;
      stranded = now.members().get(0).id().equals(now.self().id()) ? scan(now) : new TreeMap<>();
      scannedFor = now.members();
      if (!before.keySet().containsAll(stranded.keySet())) {
        problem().ifPresent(problem -> EngineLog.LOG.warn(problem.message()));
      }
    } catch (RuntimeException unavailable) {
      EngineLog.LOG.debug("The scan for stranded messages failed, and is repeated", unavailable);
    } finally {
      scanning.set(false);
    }
  }

  private NavigableMap<String, Outbox> scan(State now) {
    NavigableMap<String, Outbox> found = new TreeMap<>();
    parts.registry.listings().forEachResident((child, entry) -> {
      String node = parts.names.nodeIn(child);
      if (node != null && entry.shouldRun() && now.memberNamed(node).isEmpty()) {
        parts
            .registry
            .readState(child, Consistency.ACKNOWLEDGED)
            .map(state ->
                PendingWork.of(state.stateOf(entry.desired().startId())).messages())
            .filter(messages -> messages > 0)
            .map(messages -> new Outbox(messages, Instant.now()))
            .ifPresent(outbox -> found.put(child, stranded.getOrDefault(child, outbox)));
      }
    });
    return found;
  }

  Optional<Problem> problem() {
    Instant expired = Instant.now().minus(LISTED);
    List<Map.Entry<String, Outbox>> listed = stranded.entrySet().stream()
        .filter(each -> each.getValue().since().isAfter(expired))
        .toList();
    long count = listed.stream().mapToLong(each -> each.getValue().messages()).sum();
    return listed.stream()
        .findFirst()
        .map(first -> new Problem(
            "messages-dropped",
            NodeDeliveries.describeStranded(count, first.getKey()),
            count,
            first.getValue().since()));
  }
}
