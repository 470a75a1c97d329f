package io.supervised.lock;

import io.supervised.ChildContext;
import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.spi.Coordination;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> the child that keeps the holders, the waiters and the fence of one semaphore. Applications use
 * {@link FencedSemaphores}. The names of its kept fields and the signatures of its methods are wire format.
 */
@Coordination
@Supervised(
    name = SemaphoreChild.BEAN,
    onDemand = true,
    names = SemaphoreChild.BEAN + "-.+",
    passivateAfter = "PT10M",
    durability = Durability.EACH_CALL)
public class SemaphoreChild {

  static final String BEAN = "fencedSemaphore";

  /** With the limits of permits and waiters, this bounds the size of the state. */
  private static final int MAX_OWNER_LENGTH = 80;

  /**
   * The request of a holder or a waiter.
   *
   * @param permits the number of holders that it tolerates, including itself
   * @param owner the child or thread, for operators
   */
  record Claim(UUID id, ClusterNode node, int permits, String owner) {}

  record Permit(Claim claim, long fence) {}

  /** The kept field that operators see. */
  record View(List<Permit> held) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Keep
  private List<Permit> held = new ArrayList<>();

  /** The oldest first. */
  @Keep
  private List<Claim> waiting = new ArrayList<>();

  /** The last one that was issued. */
  @Keep
  private long fence;

  /** A saved state overwrites this value. */
  @PostConstruct
  void skipDeletedFences() {
    fence = Fences.initial();
  }

  /**
   * Returns the fence of the hold, or 0 if it has no permit yet. It then has a place among the waiters if it waits, and
   * otherwise none. A repeated call keeps the fence or the place.
   */
  long acquire(UUID asking, int permits, String owner, boolean waits) {
    dropDepartedNodes();
    admitWaiters();
    if (permitOf(asking).isEmpty()
        && waiting.stream().noneMatch(claim -> claim.id().equals(asking))) {
      if (waits && waiting.size() >= FencedSemaphores.MAX_WAITERS) {
        throw new OverloadedException("SUPV08951: The semaphore '" + self.name() + "' already has "
            + waiting.size() + " waiters. Try again later, or use a job queue for such a backlog");
      }
      waiting.add(new Claim(asking, self.caller().orElseThrow().node(), permits, shortened(owner)));
      admitWaiters();
    }
    if (!waits) {
      withdraw(asking);
    }
    return permitOf(asking).map(Permit::fence).orElse(0L);
  }

  /** Frees the permit or the place of this hold, and returns whether it had a permit. */
  boolean release(UUID hold) {
    boolean released = held.removeIf(permit -> permit.claim().id().equals(hold));
    dropDepartedNodes();
    withdraw(hold);
    return released;
  }

  /** The holds that have a permit. */
  @ReadOnly
  List<UUID> holders() {
    return held.stream().map(permit -> permit.claim().id()).toList();
  }

  /** Null unless this hold has a permit. */
  @ReadOnly
  @Nullable
  ClusterNode nodeOf(UUID hold) {
    return permitOf(hold).map(permit -> permit.claim().node()).orElse(null);
  }

  private Optional<Permit> permitOf(UUID hold) {
    return held.stream().filter(permit -> permit.claim().id().equals(hold)).findFirst();
  }

  private void withdraw(UUID hold) {
    waiting.removeIf(claim -> claim.id().equals(hold));
    admitWaiters();
  }

  private void dropDepartedNodes() {
    List<ClusterNode> members = supervisor.nodes();
    held.removeIf(permit -> !members.contains(permit.claim().node()));
    waiting.removeIf(claim -> !members.contains(claim.node()));
  }

  private void admitWaiters() {
    while (!waiting.isEmpty() && hasRoomFor(waiting.get(0))) {
      fence = Fences.after(fence, supervisor);
      held.add(new Permit(waiting.remove(0), fence));
    }
  }

  /** Where callers disagree, as two releases of an application can, the lowest number holds. */
  private boolean hasRoomFor(Claim next) {
    return held.size() < next.permits()
        && held.stream().allMatch(permit -> held.size() < permit.claim().permits());
  }

  private static String shortened(String owner) {
    return owner.codePointCount(0, owner.length()) <= MAX_OWNER_LENGTH
        ? owner
        : owner.substring(0, owner.offsetByCodePoints(0, MAX_OWNER_LENGTH));
  }
}
