package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.testing.TestPorts;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A call that is running when its segment closes can still call the other children of that segment. */
@Tag("nodes")
@Tag("gate")
class NestedCallsInShutdownTest {

  private static final Semaphore ENTERED = new Semaphore(0);
  private static final List<String> ANSWERS = new CopyOnWriteArrayList<>();

  @SupervisedEntity
  static class Account {
    @Inject
    ChildContext self;

    @Inject
    Entities<Account> accounts;

    @Keep
    String entries = "";

    String add(String entry) {
      return entries += entry;
    }

    void payWhileLeaving() {
      ENTERED.release();
      await().atMost(SOON).until(() -> !self.isActive());
      accounts.child("active").cast(account -> account.add(" cast"));
      Collections.addAll(
          ANSWERS,
          accounts.get("active").add(" call"),
          accounts.get("new").add("created"),
          accounts
              .child("new")
              .callAsync(account -> account.add(" awaited"))
              .toCompletableFuture()
              .join());
    }
  }

  @Test
  void a_shutdown_fails_no_nested_call_and_keeps_their_order() throws InterruptedException {
    try (Application a =
        Application.start(TestPorts.draw(), Map.of("supervised.segments", "1"), Account.class)) {
      Entities<Account> accounts = a.supervisor().entities(Account.class);
      accounts.get("active").add("opened");
      accounts.child("payer").cast(Account::payWhileLeaving);
      ENTERED.acquire();

      a.supervisor().close();

      assertThat(ANSWERS).containsExactly("opened cast call", "created", "created awaited");
    }
  }
}
