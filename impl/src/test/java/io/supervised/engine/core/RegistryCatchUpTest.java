package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Input.GridChanged;
import io.supervised.engine.core.replica.WriteRule;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.core.state.MoveLimits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A newcomer with a slow data grid joins the only in-sync node. Covers two rules that random schedules exercise only once in
 * many thousands.
 */
class RegistryCatchUpTest {

  private static final int IN_SYNC = 0;
  private static final int NEWCOMER = 1;

  private final World world = new World(
      new Plan(
          0, Family.ANY, 2, 2, false, false, NetworkConditions.RELIABLE, Adversary.NONE, List.of()),
      null);
  private long now;

  @BeforeEach
  void admitNewcomerThatIsAloneInItsGrid() {
    world.limit(new MoveLimits(World.SEGMENTS, 0, 0, 100));
    world.heal();
    pass(5_000);
    world.kill(NEWCOMER, "it is to come back");
    while (world.processes[NEWCOMER] == null) {
      pass(1);
    }
    grid(Long.MAX_VALUE - 1, Set.of(NEWCOMER));
    while (process(IN_SYNC).state().members().size() == 1
        || process(NEWCOMER).state().members().isEmpty()) {
      pass(1);
    }
    pass(500);
  }

  @Test
  void a_member_that_is_not_in_sync_holds_and_writes_nothing() {
    assertThat(process(NEWCOMER).state().isInSync()).isFalse();
    assertThat(process(NEWCOMER).state().heldSegments().claims()).isEmpty();
    assertThat(process(IN_SYNC).state().heldSegments().claims()).hasSize(World.SEGMENTS);
    State holding = holdingEverything(process(NEWCOMER));
    assertThat(WriteRule.mayWrite(holding, 0)).isFalse();
    grid(Long.MAX_VALUE, Set.of(IN_SYNC, NEWCOMER));
    pass(500);
    assertThat(process(NEWCOMER).state().heldSegments().claims()).hasSize(World.SEGMENTS / 2);
    assertThat(WriteRule.mayWrite(process(NEWCOMER).stateNow(), 1)).isTrue();
  }

  @Test
  void the_only_in_sync_member_cannot_leave_until_another_is_in_sync() {
    SimulatedProcess leaving = process(IN_SYNC);
    leaving.deliver(new Input.Leave());
    pass(500);
    assertThat(leaving.state().hasNothingLeftToStop()).isTrue();
    assertThat(leaving.isAlive()).isTrue();
    grid(Long.MAX_VALUE, Set.of(IN_SYNC, NEWCOMER));
    pass(500);
    assertThat(leaving.isAlive()).isFalse();
  }

  @Test
  void the_death_of_the_only_in_sync_member_leaves_the_newcomer_waiting_for_the_operator() {
    State newcomer = process(NEWCOMER).stateNow();
    State alone =
        MembershipWatcher.onProvedDead(newcomer, process(IN_SYNC).id()).state();
    assertThat(RegistryCatchUp.updateInSync(alone.withCopyVerifiedUpTo(alone.base()))
            .isInSync())
        .isFalse();

    EpochRecord base = requireNonNull(alone.epoch());
    State waiting = alone
        .installing(new EpochRecord(
            base.epoch(),
            Map.of(alone.id(), requireNonNull(base.enrolled().get(alone.id()))),
            Map.of(process(IN_SYNC).id(), World.address(IN_SYNC)),
            List.of(),
            Epoch.NONE))
        .withCopyVerifiedUpTo(base.epoch());
    assertThat(waiting.awaitedGhosts()).containsExactly(World.address(IN_SYNC));
    assertThat(RegistryCatchUp.onLossAccepted(waiting).state().isInSync()).isTrue();
  }

  @Test
  void only_a_verification_from_the_present_epoch_counts() {
    State unverified = process(NEWCOMER).stateNow().withCopyVerifiedUpTo(Epoch.NONE);
    State inGrid =
        RegistryCatchUp.updateInSync(unverified.with(process(IN_SYNC).state().grid()));
    Epoch present = inGrid.base();
    Epoch earlier = new Epoch(present.round() - 1, present.leader());

    assertThat(inGrid.awaitsVerification()).isTrue();
    assertThat(RegistryCatchUp.onCopyVerified(inGrid, earlier).state().isInSync())
        .isFalse();
    assertThat(RegistryCatchUp.onCopyVerified(inGrid, present).state().isInSync())
        .isTrue();
  }

  private static State holdingEverything(SimulatedProcess process) {
    HeldSegments heldSegments = process.stateNow().heldSegments();
    for (int segment = 0; segment < World.SEGMENTS; segment++) {
      GrantId grant = new GrantId(process.state().base(), segment);
      heldSegments = heldSegments.with(segment, new HeldSegments.Segment(grant));
    }
    return process.stateNow().with(heldSegments);
  }

  /** Sets the newcomer's view of the grid, unless it has a later version. */
  private void grid(long version, Set<Integer> hosts) {
    List<SimulatedProcess> joined = hosts.stream().map(this::process).toList();
    GridView view = new GridView(
        version,
        Set.copyOf(joined.stream().map(each -> each.state().self().data()).toList()));
    process(NEWCOMER).deliverIfNewer(version, new GridChanged(world.placement(joined), view));
  }

  private SimulatedProcess process(int host) {
    return requireNonNull(world.processes[host]);
  }

  private void pass(long millis) {
    now += millis;
    world.run(now);
  }
}
