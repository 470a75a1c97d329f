package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.registry.history.RecentTerminations;
import io.supervised.engine.registry.history.SupervisionHistory;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The whole table of the function that decides whether an entity exists. */
class ExistenceTest {

  private static final UUID RANDOM = UUID.randomUUID();
  private static final StoredSpec SPEC =
      SegmentFixture.started("x").entry("x").storedSpec().orElseThrow();

  /** The last five columns are the answers for each {@link EntityRecord}. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      # entry    | too long | UNKNOWN     NONE        IDLE        RETAINED    TERMINATED
      tombstone  | false    | ABSENT      ABSENT      ABSENT      ABSENT      ABSENT
      unreadable | false    | UNAVAILABLE UNAVAILABLE UNAVAILABLE UNAVAILABLE UNAVAILABLE
      passivated | false    | ALIVE       ALIVE       ALIVE       ALIVE       ENDING
      passivated | true     | EXPIRED     EXPIRED     EXPIRED     EXPIRED     ENDING
      started    | false    | ALIVE       ALIVE       ALIVE       ALIVE       ENDING
      started    | true     | UNAVAILABLE EXPIRED     EXPIRED     ALIVE       ENDING
      explicit   | false    | UNAVAILABLE CREATING    ALIVE       ALIVE       ENDING
      explicit   | true     | UNAVAILABLE CREATING    EXPIRED     ALIVE       ENDING
      marked     | false    | UNAVAILABLE ALIVE       ALIVE       ALIVE       ENDING
      expiring   | false    | UNAVAILABLE EXPIRED     EXPIRED     EXPIRED     ENDING
      expiring   | true     | UNAVAILABLE EXPIRED     EXPIRED     EXPIRED     ENDING
      """)
  void each_entry_and_record_has_one_answer(String entry, boolean idleTooLong, String answers) {
    assertThat(Stream.of(EntityRecord.values())
            .map(record -> Existence.of(entry(entry), record, idleTooLong).name()))
        .containsExactly(answers.split(" +", -1));
  }

  private static ChildEntry entry(String kind) {
    DesiredState started = new DesiredState.Started(OperationIds.firstCall(RANDOM), SPEC);
    RecentTerminations one =
        RecentTerminations.NONE.with(new RecentTerminations.Termination(RANDOM, 1));
    return switch (kind) {
      case "tombstone" -> entry(new DesiredState.Ended(RANDOM), EntityFacts.NONE);
      case "unreadable" -> ChildEntry.unreadable();
      case "passivated" -> entry(new DesiredState.Passivated(RANDOM, SPEC), EntityFacts.NONE);
      case "started" -> entry(started, EntityFacts.NONE);
      case "explicit" ->
        entry(
            new DesiredState.Started(OperationIds.explicitCreation(RANDOM), SPEC),
            EntityFacts.NONE);
      case "marked" -> entry(started, EntityFacts.inactive(false, one));
      case "expiring" ->
        entry(started, new EntityFacts(false, RecentTerminations.NONE, EntityFacts.EXPIRED));
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private static ChildEntry entry(DesiredState desired, EntityFacts facts) {
    SupervisionHistory none = SupervisionHistory.NONE;
    return new ChildEntry(
        desired,
        Version.NONE,
        Version.NONE,
        null,
        new SupervisionHistory(
            none.recentRestarts(), none.ticks(), none.groupStatus(), none.moveHistory(), facts));
  }
}
