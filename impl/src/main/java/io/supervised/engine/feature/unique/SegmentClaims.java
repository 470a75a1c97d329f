package io.supervised.engine.feature.unique;

import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.hosting.SegmentAccess;
import io.supervised.engine.segment.registrar.SegmentPart;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Grants the claims on unique values that hash to a segment. They are replicated as the state of a name that no child
 * can have. A release is stored only with the next claim or listing, because a claim that reappears after a failover
 * merely makes a rival ask its owner. Not thread-safe.
 */
final class SegmentClaims implements SegmentPart.Claims {

  private final SegmentAccess access;
  private final ChildRegistry registry;
  private final IntConsumer listLater;

  /** Read once under each grant, and then changed in place. */
  private @Nullable CompletableFuture<Set<Claim>> claims;

  /** Whether the record may have a claim that was released. */
  private volatile boolean outdated;

  /** {@code listLater} has the claims of a segment listed after a while. */
  SegmentClaims(SegmentAccess access, ChildRegistry registry, IntConsumer listLater) {
    this.listLater = listLater;
    this.access = access;
    this.registry = registry;
  }

  @Override
  public CompletionStage<Reply> claim(SegmentSupervisor segment, String taken, String dropped) {
    ClaimRequest request = ClaimRequest.decode(taken, dropped);
    if (claims == null || claims.isCompletedExceptionally()) {
      claims = access.readCurrent(this::read).toCompletableFuture();
    }
    return claims
        .thenCompose(
            held -> segment.mayDecide() ? apply(request, held, segment) : Reply.unsettled())
        .exceptionally(failure -> {
          UniqueLog.LOG.debug("the claims of a segment were not read", failure);
          return Reply.of(Kind.UNSETTLED);
        });
  }

  private Set<Claim> read() {
    String key = access.reader().key(access.number(), Claim.RECORD);
    return Claim.in(registry.readRecord(key, DesiredState.NO_OPERATION));
  }

  private CompletionStage<Reply> apply(
      ClaimRequest request, Set<Claim> held, SegmentSupervisor segment) {
    if (request instanceof ClaimRequest.Take take) {
      List<Claim> others = held.stream()
          .filter(other -> take.claims().stream().anyMatch(other::excludes))
          .toList();
      if (!others.isEmpty()) {
        return ClaimRequest.encodeReply(Kind.CONFLICT, others).now();
      }
      held.addAll(take.claims());
      return store(held, segment, Reply.of(Kind.DONE));
    } else if (request instanceof ClaimRequest.Drop drop) {
      drop.claims().forEach(held::remove);
      outdated = true;
      listLater.accept(access.number());
      return Reply.of(Kind.DONE).now();
    }
    Reply all = ClaimRequest.encodeReply(Kind.DONE, held);
    return outdated ? store(held, segment, all) : all.now();
  }

  private CompletionStage<Reply> store(Set<Claim> held, SegmentSupervisor segment, Reply ifSafe) {
    outdated = false;
    return segment
        .importState(
            Claim.RECORD,
            new DesiredState.SavedState(DesiredState.NO_OPERATION, Claim.record(held)))
        .thenApply(outcome -> {
          if (outcome.isSafe()) {
            return ifSafe;
          }
          outdated = true;
          return Reply.of(Kind.UNSETTLED);
        });
  }
}
