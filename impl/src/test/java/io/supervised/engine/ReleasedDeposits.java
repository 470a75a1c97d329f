package io.supervised.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Reminder;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.feature.unit.LostRequests;
import io.supervised.engine.feature.unit.NodeUnits;
import io.supervised.engine.testing.TestTimeouts;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The part of {@link ReleasedBank} that needs format level 5: a decided and an undecided unit of work, and their
 * claims of unique values. The names and fields of the nested classes are part of the data, and must not change.
 */
final class ReleasedDeposits {

  /** Each begins with 100 cents, and with its id as its alias. */
  static final List<String> IDS = List.of("decided", "paid", "undecided", "unpaid", "rival");

  record Balance(String id, String alias, long cents) {}

  @SupervisedEntity(name = "deposit")
  static class Deposit {
    private final ChildContext self;
    private final Entities<Deposit> deposits;

    @Keep
    @Indexed(unique = true)
    private String alias;

    @Keep
    @Indexed
    private long cents = 100;

    Deposit(ChildContext self, Entities<Deposit> deposits) {
      this.self = self;
      this.deposits = deposits;
    }

    void rename(String next) {
      alias = next;
    }

    /** Pays 10 cents to each payee, and gives it a new alias. Returns the remaining amount. */
    @UnitOfWork
    long pay(@IdempotencyKey String key, List<String> payees, List<String> aliases) {
      for (int at = 0; at < payees.size(); at++) {
        cents -= 10;
        deposits.get(payees.get(at)).credit(aliases.get(at));
      }
      return cents;
    }

    void credit(String next) {
      cents += 10;
      alias = next;
      self.remind("interest", Duration.ofDays(365), 1L);
    }

    @Receive
    void on(Long interest) {
      cents += interest;
    }

    List<Reminder> reminders() {
      return self.reminders();
    }
  }

  private final Supplier<ClusterSupervisor> node;
  private LostRequests lost;
  private volatile boolean populating;

  ReleasedDeposits(Supplier<ClusterSupervisor> node) {
    this.node = node;
  }

  /** The units in stored data stay open until a test has seen them, and ends the {@link #lostRequests}. */
  Deposit newDeposit(ChildContext self) {
    if (!populating) {
      lostRequests();
    }
    return new Deposit(self, entities());
  }

  /** The losses begin with the first call. */
  synchronized LostRequests lostRequests() {
    if (lost == null) {
      lost = LostRequests.of(units());
    }
    return lost;
  }

  Entities<Deposit> entities() {
    return node.get().entities(Deposit.class);
  }

  NodeUnits units() {
    return node.get().slot.features().units();
  }

  /** The decided unit. It changes one entity, and creates another. */
  static long payDecided(Deposit coordinator) {
    return coordinator.pay("key", List.of("paid", "created"), List.of("taken", "created"));
  }

  void populate() {
    populating = true;
    IDS.forEach(id -> entities().get(id).rename(id));
    entities().get("deleted").rename("deleted");
    entities().delete("deleted");
    LostRequests requests = lostRequests();
    await().atMost(TestTimeouts.SOON).until(() -> requests.heldClaims().isEmpty());

    // This unit fails after its votes and claims, and so leaves the same data as a crash before its
    // decision.
    assertThatThrownBy(() -> entities()
            .get("undecided")
            .pay("key", List.of("unpaid", "uncreated"), List.of("wanted", "rival")))
        .isInstanceOf(DuplicateValueException.class);
    var _ = entities().child("decided").callAsync(ReleasedDeposits::payDecided);
    awaitOpenUnits();
  }

  void awaitOpenUnits() {
    await()
        .atMost(TestTimeouts.SOON)
        .untilAsserted(() -> assertThat(units().open())
            .extracting(unit -> unit.id().coordinator(), OpenUnit::entity, OpenUnit::committed)
            .containsExactlyInAnyOrder(
                tuple("deposit/decided", "deposit/decided", true),
                tuple("deposit/decided", "deposit/paid", false),
                tuple("deposit/decided", "deposit/created", false),
                tuple("deposit/undecided", "deposit/unpaid", false),
                tuple("deposit/undecided", "deposit/uncreated", false)));
  }
}
