package io.supervised.engine.child.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.engine.child.activation.ChildFixture;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.state.Release;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UnreadableIntentTest {

  static class Account {
    @Keep
    int balance;
  }

  @Test
  void an_intent_that_cannot_be_applied_stays_in_the_record() throws Exception {
    Snapshot state = Release.save(new Account());
    UnitFacts.Intent intent = new UnitFacts.Intent(
        new UnitId("payer", 1, UUID.randomUUID(), 1),
        false,
        LedgerSection.replace(state, new byte[] {1}));
    SupervisedBean bean = BeanBuilder.from(
            SupervisedBean.of("account", Account.class, InstanceFactory.of(Account::new)))
        .withState(StateRules.of(Account.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
            .orElseThrow())
        .build();
    LogCapture log = new LogCapture();
    try (ChildFixture fixture = ChildFixture.of(bean, Account::new)) {
      var _ = fixture.write(
          Ledger.EMPTY.withUnits(units -> units.withIntent(intent)).replaceIn(state), true);
      fixture.start();
      StateKeeper keeper = fixture.running().requireKeeper();

      assertThat(keeper.unlock(true)).isFalse();

      fixture.stop();
      assertThat(keeper.unitLock()).isNotNull();
      assertThat(Ledger.unitsOf(fixture.open()).intent()).isNotNull();
      assertThat(log.with("SUPV04314")).isNotEmpty();
    } finally {
      log.close();
    }
  }
}
