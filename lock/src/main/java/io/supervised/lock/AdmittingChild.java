package io.supervised.lock;

import io.supervised.ByReference;
import io.supervised.ChildContext;
import io.supervised.ClusterNode;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Supervisor;
import io.supervised.lock.Exchange.Reply;
import io.supervised.lock.Exchange.Standing;
import io.supervised.lock.SemaphoreChild.Claim;
import io.supervised.lock.SemaphoreChild.Permit;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Admits the waiters of a lock or semaphore in the order of their tickets. Its state has only the first waiters of each node, so a
 * commit does not grow with their number. The names of its kept fields and the signatures of its methods are wire format.
 */
abstract class AdmittingChild {

  /** The tickets that one write reserves. A new child begins at the clock in microseconds, which these lead by a tenth of a second. */
  private static final long TICKETS_AT_ONCE = 100_000;

  /** The first waiter of a node that the state omits. Nobody passes it. */
  record Gap(ClusterNode node, long ticket) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  /** The last one that was issued. */
  @Keep
  long fence;

  /** The oldest first. */
  @Keep
  private List<Claim> waiting = new ArrayList<>();

  @Keep
  private List<Gap> gaps = new ArrayList<>();

  /** No greater one was issued. */
  @Keep
  private long ticketLimit;

  /** Not kept, so that joining a long line writes nothing. */
  private transient long lastTicket;

  /** The number of waiters that {@link #waiting} omits, as each node has last told this instance. */
  private final transient Map<ClusterNode, Integer> omitted = new HashMap<>();

  /** The holders, in the form of the subclass's state. */
  abstract List<Permit> permits();

  abstract void grant(Permit permit);

  /** Returns whether any holder has lost its permit. */
  abstract boolean revoke(Predicate<Claim> holders);

  /** A saved state overwrites this value. */
  @PostConstruct
  void skipDeletedFences() {
    fence = Fences.initial();
  }

  /** Both sides pass only immutable values. */
  @ByReference
  Reply exchange(Exchange exchange) {
    ClusterNode node = caller();
    long ticket = exchange.wantsTicket() ? nextTicket() : 0;
    LongUnaryOperator issued = shown -> shown == Exchange.NEW ? ticket : shown;
    Set<UUID> ended = Set.copyOf(exchange.ended());
    revoke(claim -> ended.contains(claim.id()));
    dropDepartedNodes();

    waiting.removeIf(claim -> claim.node().equals(node));
    gaps.removeIf(gap -> gap.node().equals(node));
    Set<UUID> holding = fencesOf(node).keySet();
    List<Claim> own = exchange.first().stream()
        .filter(ask -> !holding.contains(ask.id()))
        .map(ask ->
            new Claim(ask.id(), node, ask.permits(), ask.owner(), issued.applyAsLong(ask.ticket())))
        .toList();
    waiting.addAll(own);
    waiting.sort(Comparator.comparingLong(Claim::ticket));
    omitted.put(node, exchange.waiters() - exchange.first().size());
    if (exchange.waiters() > exchange.first().size()) {
      gaps.add(new Gap(node, issued.applyAsLong(exchange.nextTicket())));
    }
    admitWaiters();
    if (!own.isEmpty()) {
      keepOnly(node, exchange.first().getFirst().waitersKept());
    }

    exchange.tries().stream()
        .filter(ask -> !holding.contains(ask.id()))
        .forEach(ask -> tryAtOnce(new Claim(ask.id(), node, ask.permits(), ask.owner(), 0)));
    return new Reply(standing(), ticket, countWaiters(other -> !other.equals(node)));
  }

  /** What the node of the caller has. */
  @ReadOnly
  Standing standing() {
    ClusterNode node = caller();
    return new Standing(
        fencesOf(node),
        waiting.stream().anyMatch(claim -> claim.node().equals(node)),
        Stream.of(
                permits().stream().map(permit -> permit.claim().node()),
                waiting.stream().map(Claim::node),
                gaps.stream().map(Gap::node))
            .flatMap(nodes -> nodes)
            .distinct()
            .toList());
  }

  /** Frees the permit or the place of this hold, and returns whether it had a permit. */
  boolean release(UUID hold) {
    boolean released = revoke(claim -> claim.id().equals(hold));
    waiting.removeIf(claim -> claim.id().equals(hold));
    dropDepartedNodes();
    admitWaiters();
    return released;
  }

  /** Null unless this hold has a permit. */
  @ReadOnly
  @Nullable
  ClusterNode nodeOf(UUID hold) {
    return permitOf(hold).map(permit -> permit.claim().node()).orElse(null);
  }

  /**
   * Serves a node of format level 8, which repeats the request of each waiter. Returns the fence, or 0 if the hold has no permit yet.
   * It then has a place if it waits, and otherwise none.
   */
  long acquireAlone(UUID asking, int permits, String owner, boolean waits) {
    dropDepartedNodes();
    admitWaiters();
    if (permitOf(asking).isEmpty()
        && waiting.stream().noneMatch(claim -> claim.id().equals(asking))) {
      if (!waits) {
        tryAtOnce(new Claim(asking, caller(), permits, owner, 0));
      } else if (countWaiters(_ -> true) < FencedSemaphores.MAX_WAITERS) {
        waiting.add(new Claim(asking, caller(), permits, owner, nextTicket()));
      } else {
        throw FencedSemaphores.tooManyWaiters(self.name());
      }
    } else if (!waits) {
      waiting.removeIf(claim -> claim.id().equals(asking));
    }
    admitWaiters();
    return permitOf(asking).map(Permit::fence).orElse(0L);
  }

  private ClusterNode caller() {
    return self.caller().orElseThrow().node();
  }

  private Optional<Permit> permitOf(UUID hold) {
    return permits().stream().filter(permit -> permit.claim().id().equals(hold)).findFirst();
  }

  private Map<UUID, Long> fencesOf(ClusterNode node) {
    return permits().stream()
        .filter(permit -> permit.claim().node().equals(node))
        .collect(Collectors.toMap(permit -> permit.claim().id(), Permit::fence));
  }

  private long nextTicket() {
    if (lastTicket == 0 || lastTicket >= ticketLimit) {
      lastTicket = Math.max(Math.max(lastTicket, ticketLimit), Fences.initial());
      ticketLimit = lastTicket + TICKETS_AT_ONCE;
    }
    return ++lastTicket;
  }

  private int countWaiters(Predicate<ClusterNode> nodes) {
    return (int) waiting.stream().map(Claim::node).filter(nodes).count()
        + omitted.entrySet().stream()
            .filter(each -> nodes.test(each.getKey()))
            .mapToInt(Map.Entry::getValue)
            .sum();
  }

  /** Replaces the further waiters of a node by a gap. */
  private void keepOnly(ClusterNode node, int first) {
    List<Claim> further =
        waiting.stream().filter(claim -> claim.node().equals(node)).skip(first).toList();
    if (!further.isEmpty()) {
      waiting.removeAll(Set.copyOf(further));
      gaps.removeIf(gap -> gap.node().equals(node));
      gaps.add(new Gap(node, further.getFirst().ticket()));
      omitted.merge(node, further.size(), Integer::sum);
    }
  }

  private void dropDepartedNodes() {
    List<ClusterNode> members = supervisor.nodes();
    revoke(claim -> !members.contains(claim.node()));
    waiting.removeIf(claim -> !members.contains(claim.node()));
    gaps.removeIf(gap -> !members.contains(gap.node()));
    omitted.keySet().retainAll(members);
  }

  private void admitWaiters() {
    while (!waiting.isEmpty()
        && gaps.stream().allMatch(gap -> gap.ticket() >= waiting.getFirst().ticket())
        && hasRoomFor(waiting.getFirst())) {
      admit(waiting.removeFirst());
    }
  }

  private void tryAtOnce(Claim claim) {
    if (waiting.isEmpty() && gaps.isEmpty() && hasRoomFor(claim)) {
      admit(claim);
    }
  }

  private void admit(Claim claim) {
    fence = Fences.after(fence, supervisor);
    grant(new Permit(claim, fence));
  }

  /** Where callers disagree, as two releases of an application can, the lowest number holds. */
  private boolean hasRoomFor(Claim next) {
    List<Permit> held = permits();
    return held.size() < next.permits()
        && held.stream().allMatch(permit -> held.size() < permit.claim().permits());
  }
}
