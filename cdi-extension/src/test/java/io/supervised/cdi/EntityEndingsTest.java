package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.Undeliverable;
import io.supervised.engine.testing.TestPorts;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Entities that delete themselves in a continuation, or while other entities wait for them. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:entities")
class EntityEndingsTest {

  private static final CyclicBarrier SAME_MOMENT = new CyclicBarrier(2);
  private static Application application;
  private static Entities<Account> accounts;
  private static Entities<Refunding> refunding;

  record Credit(int cents) {}

  record Farewell(String from) {}

  abstract static class Holding {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    @Keep
    int balance;

    abstract Entities<? extends Holding> peers();

    void deposit(int cents) {
      balance += cents;
      self.remind("fee", Duration.ofDays(1), new Credit(-1));
    }

    void close(String heir) {
      self.sendReliably(peers().child(heir), new Credit(balance));
      balance = 0;
      peers().delete(self.id());
    }

    void closeTogetherWith(String heir) throws Exception {
      close(heir);
      SAME_MOMENT.await(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    @Receive
    void on(Credit credit) {
      balance += credit.cents();
    }

    @ReadOnly
    int balance() {
      return balance;
    }

    @ReadOnly
    int reminders() {
      return self.reminders().size();
    }
  }

  @SupervisedEntity
  @DeliveryPolicy(backoff = "10ms")
  static class Account extends Holding {
    @Inject
    Entities<Account> accounts;

    @Keep
    String lastWords = "";

    @Override
    Entities<Account> peers() {
      return accounts;
    }

    private static CompletionStage<Void> elsewhere(Runnable continuation) {
      return CompletableFuture.runAsync(continuation, task -> new Thread(task).start());
    }

    CompletionStage<Void> closeLater(String heir, boolean fail) {
      return elsewhere(() -> {
        close(heir);
        if (fail) {
          throw new IllegalStateException("declined");
        }
      });
    }

    CompletionStage<Void> terminateLater() {
      return elsewhere(() -> supervisor.terminateChild(self.name()));
    }

    void leave(String friend) {
      self.sendReliably(accounts.child(friend), new Farewell(self.id()));
      accounts.delete(self.id());
    }

    @Receive
    void on(Farewell farewell) {
      lastWords = accounts
          .ifExists(farewell.from())
          .map(sender -> "had " + sender.balance())
          .orElse("gone");
    }

    @ReadOnly
    String lastWords() {
      return lastWords;
    }
  }

  @SupervisedEntity
  @DeliveryPolicy(backoff = "10ms")
  static class Refunding extends Holding {
    @Inject
    Entities<Refunding> accounts;

    @Override
    Entities<Refunding> peers() {
      return accounts;
    }

    @Undeliverable
    void refund(Credit credit, Throwable cause) {
      balance += credit.cents();
    }
  }

  @BeforeAll
  static void start() {
    // The deadline is also the time after which a delivery counts as stalled.
    application = Application.start(
        TestPorts.draw(), Map.of("supervised.call.deadline", "2s"), Account.class, Refunding.class);
    accounts = application.supervisor().entities(Account.class);
    refunding = application.supervisor().entities(Refunding.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static <T> T patient(Entities<T> type, String id) {
    return type.child(id).within(SOON).proxy();
  }

  private static void awaitBalance(Entities<? extends Holding> type, String id, int expected) {
    await()
        .atMost(SOON)
        .ignoreException(NoSuchChildException.class)
        .untilAsserted(() -> assertThat(patient(type, id).balance()).isEqualTo(expected));
  }

  @Test
  void a_deletion_in_a_continuation_commits_and_rolls_back_with_its_call() {
    Account ada = patient(accounts, "ada");
    ada.deposit(100);

    assertThatThrownBy(ada.closeLater("bob", true).toCompletableFuture()::join)
        .hasRootCauseMessage("declined");
    assertThat(ada.balance()).isEqualTo(100);

    ada.closeLater("bob", false).toCompletableFuture().join();
    awaitBalance(accounts, "bob", 100);
    await().atMost(SOON).until(() -> accounts.ifExists("ada").isEmpty());
  }

  @Test
  void so_does_a_termination_through_the_supervisor() {
    patient(accounts, "cy").terminateLater().toCompletableFuture().join();

    assertThat(accounts.ifExists("cy")).isEmpty();
  }

  @Test
  void entities_that_send_their_last_messages_to_each_other_both_end() throws Exception {
    closeTogether(accounts);
  }

  @Test
  void so_do_entities_that_a_refund_could_keep_open() throws Exception {
    closeTogether(refunding);
  }

  private static void closeTogether(Entities<? extends Holding> type) throws Exception {
    patient(type, "left").deposit(1);
    patient(type, "right").deposit(20);

    CompletionStage<Void> left =
        type.child("left").within(SOON).runAsync(account -> account.closeTogetherWith("right"));
    patient(type, "right").closeTogetherWith("left");
    left.toCompletableFuture().join();

    awaitBalance(type, "left", 20);
    awaitBalance(type, "right", 1);
    assertThat(patient(type, "left").reminders() + patient(type, "right").reminders())
        .isZero();
  }

  @Test
  void a_last_message_to_the_entity_itself_reaches_its_successor_once() {
    patient(accounts, "phoenix").deposit(7);
    patient(accounts, "phoenix").close("phoenix");

    awaitBalance(accounts, "phoenix", 7);
    assertThat(patient(accounts, "phoenix").reminders()).isZero();
  }

  @Test
  void a_receiver_that_reads_the_ended_sender_finds_it_gone() {
    patient(accounts, "leaver").leave("friend");

    await().atMost(SOON).until(() -> patient(accounts, "friend").lastWords().equals("gone"));
    await().atMost(SOON).until(() -> accounts.ids().noneMatch("leaver"::equals));
  }
}
