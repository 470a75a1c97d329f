package io.supervised.engine.feature.unique;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.feature.query.QueryCluster;
import io.supervised.engine.feature.unit.LostRequests;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.registrar.SegmentPart;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
class SegmentClaimsTest {

  /** Has no unique field, so that no search for duplicates lists the claims. */
  @SupervisedEntity
  static class Item {
    @Keep
    int value;
  }

  @Test
  void a_release_is_stored_with_the_next_claim_or_after_a_while() {
    try (QueryCluster cluster = new QueryCluster("segment-claims", options -> options)) {
      ClusterSupervisor node = cluster.start("a", Item.class, self -> new Item());
      NodeWiring parts = DeliveryControl.node(node).orElseThrow().parts();
      LostRequests requests = LostRequests.of(DeliveryControl.units(node).orElseThrow());
      requests.end();
      ClaimCluster claims = requests.claims();

      claims.release(0, take(claims, 0, "item/alone"));
      await().atMost(SOON).until(() -> stored(parts.hosting.registry).isEmpty());

      Semaphore released = new Semaphore(0); // in place of the timer
      parts.hosting.segments.addPart(
          SegmentPart.Claims.class,
          segment ->
              new SegmentClaims(segment, parts.hosting.registry, number -> released.release()));
      List<Claim> first = take(claims, 1, "item/first");
      assertThat(claims.releaseIfEnded(first.get(0))).succeedsWithin(SOON);
      assertThat(released.availablePermits()).isOne();
      assertThat(stored(parts.hosting.registry)).isEqualTo(first);

      List<Claim> rival = take(claims, 1, "item/rival");
      assertThat(stored(parts.hosting.registry)).isEqualTo(rival);
    }
  }

  private static List<Claim> take(ClaimCluster claims, int slot, String owner) {
    List<Claim> wanted =
        List.of(new Claim(slot, owner, new UnitId(owner, 0, UUID.randomUUID(), 1)));
    assertThat(claims.take(claims.segmentOf(slot), wanted, SOON).join()).isEmpty();
    return wanted;
  }

  private static List<Claim> stored(ChildRegistry registry) {
    return registry.listings().states().keySet().stream()
        .filter(key -> key.contains(Claim.RECORD))
        .flatMap(key -> registry.read(key, Consistency.ACKNOWLEDGED).stream())
        .flatMap(entry -> Claim.in(entry.stateOf(DesiredState.NO_OPERATION)).stream())
        .toList();
  }
}
