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
import org.jspecify.annotations.Nullable;

/**
 * Grants the claims on unique values that hash to a segment. They are replicated as the state of a name that no child
 * can have. Not thread-safe.
 */
final class SegmentClaims implements SegmentPart.Claims {

  private final SegmentAccess access;
  private final ChildRegistry registry;

  /** Read once under each grant, and then changed in place. */
  private @Nullable CompletableFuture<Set<Claim>> claims;

  SegmentClaims(SegmentAccess access, ChildRegistry registry) {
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

  private static CompletionStage<Reply> apply(
      ClaimRequest request, Set<Claim> held, SegmentSupervisor segment) {
    if (request instanceof ClaimRequest.Take take) {
      List<Claim> others = held.stream()
          .filter(other -> take.claims().stream().anyMatch(other::excludes))
          .toList();
      if (!others.isEmpty()) {
        return ClaimRequest.encodeReply(Kind.CONFLICT, others).now();
      }
      held.addAll(take.claims());
    } else if (request instanceof ClaimRequest.Drop drop) {
      drop.claims().forEach(held::remove);
    } else {
      return ClaimRequest.encodeReply(Kind.DONE, held).now();
    }
    return segment
        .importState(
            Claim.RECORD,
            new DesiredState.SavedState(DesiredState.NO_OPERATION, Claim.record(held)))
        .thenApply(outcome -> Reply.of(outcome.isSafe() ? Kind.DONE : Kind.UNSETTLED));
  }
}
