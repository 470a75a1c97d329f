package io.supervised.cdi.broadcast;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.supervised.BeforeLastSnapshot;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** What an entity can still send while it stops. */
class StoppingEntityTest {

  private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
  private static final List<Throwable> REFUSALS = new CopyOnWriteArrayList<>();

  record Note(String text) {}

  @SupervisedEntity
  static class Account {
    @Inject
    ChildContext self;

    @Inject
    Entities<Account> accounts;

    @Inject
    @Durable
    Event<Note> durable;

    @Keep
    private int notes;

    @Receive
    void on(Note note) {
      notes++;
    }

    @BeforeLastSnapshot
    void stopping() {
      durable.fire(new Note("in time"));
    }

    @PreDestroy
    void stopped() {
      Note late = new Note("too late");
      REFUSALS.add(catchThrowable(() -> durable.fire(late)));
      REFUSALS.add(catchThrowable(() -> self.sendReliably(accounts.child("other"), late)));
      REFUSALS.add(catchThrowable(() -> self.remind("late", Duration.ZERO, late)));
    }
  }

  @ApplicationScoped
  static class Observers {
    void durable(@Observes @Durable Note note) {
      RECEIVED.add(note.text());
    }
  }

  @Test
  void the_last_callback_can_send_and_pre_destroy_is_refused_with_a_certain_outcome() {
    try (Application application =
        Application.start(TestPorts.draw(), Map.of(), Account.class, Observers.class)) {
      Entities<Account> accounts = application.supervisor().entities(Account.class);
      accounts.get("a").on(new Note("first"));

      application.supervisor().restartChild(accounts.child("a").name());

      await().atMost(SOON).until(() -> REFUSALS.size() == 3 && RECEIVED.contains("in time"));
      assertThat(REFUSALS)
          .allSatisfy(refusal -> assertThat(refusal)
              .isInstanceOf(IllegalStateException.class)
              .hasMessageContaining("SUPV07829"));
      assertThat(RECEIVED).containsOnly("in time");
    }
  }
}
