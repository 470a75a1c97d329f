package io.supervised.cdi.broadcast;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** What an instance sends before its {@code @Creates} method runs leaves with that method's commit, or not at all. */
class UncreatedEntityTest {

  private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();

  record Note(String text) {}

  @SupervisedEntity
  static class Account {
    @Inject
    ChildContext self;

    @Inject
    Entities<Inbox> inboxes;

    @Inject
    @Durable
    Event<Note> durable;

    @Inject
    @ClusterWide
    Event<Note> clusterWide;

    @Keep
    private boolean open;

    @PostConstruct
    void greet() {
      durable.fire(new Note("durable event of " + self.id()));
      clusterWide.fire(new Note("cluster-wide event of " + self.id()));
      self.sendReliably(inboxes.child("all"), new Note("message of " + self.id()));
    }

    @PreDestroy
    void leave() {
      clusterWide.fire(new Note("farewell of " + self.id()));
    }

    @Creates
    boolean open(boolean valid) {
      open = true;
      if (!valid) {
        throw new IllegalArgumentException("refused");
      }
      return open;
    }
  }

  @SupervisedEntity
  static class Inbox {
    @Keep
    private int received;

    @Receive
    void on(Note note) {
      received++;
      RECEIVED.add(note.text());
    }
  }

  @ApplicationScoped
  static class Observers {
    void durable(@Observes @Durable Note note) {
      RECEIVED.add(note.text());
    }

    void clusterWide(@Observes @ClusterWide Note note) {
      RECEIVED.add(note.text());
    }
  }

  @Test
  void only_a_created_entity_sends_what_its_initialization_has_fired() {
    try (Application application = Application.start(
        TestPorts.draw(), Map.of(), Account.class, Inbox.class, Observers.class)) {
      Entities<Account> accounts = application.supervisor().entities(Account.class);

      assertThatThrownBy(() -> accounts.get("refused").open(false)).hasMessage("refused");
      assertThat(accounts.delete("refused")).isFalse(); // returns when the instance has stopped
      assertThat(accounts.get("created").open(true)).isTrue();

      List<String> expected = List.of(
          "durable event of created", "cluster-wide event of created", "message of created");
      await().atMost(SOON).until(() -> RECEIVED.containsAll(expected));
      assertThat(RECEIVED).containsExactlyInAnyOrderElementsOf(expected);
    }
  }
}
