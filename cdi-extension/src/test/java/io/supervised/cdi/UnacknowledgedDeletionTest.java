package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A deletion that the database has not committed can still be lost, so no call may report it. */
@Tag("nodes")
@Tag("gate")
class UnacknowledgedDeletionTest {

  private static final CompletableFuture<Boolean> STOPPED = new CompletableFuture<>();
  private static volatile TestDatabase database;
  private static volatile CompletableFuture<Boolean> available =
      CompletableFuture.completedFuture(true);

  @Dependent
  static class Database {
    @Produces
    @Named("store")
    DataSource source() {
      return Intercepted.unless(() -> !available.join(), database.source());
    }
  }

  @SupervisedEntity
  static class Memo {
    @Keep
    private String text = "";

    @Creates
    void save(String next) {
      text = next;
    }

    @ReadOnly
    String text() {
      return text;
    }

    @PreDestroy
    void stop() {
      STOPPED.complete(true);
    }
  }

  @Test
  void a_call_finds_an_entity_absent_only_after_its_deletion_has_committed() throws Exception {
    try (TestDatabase created = new TestDatabase()) {
      database = created;
      try (Application node = Application.start(
          TestPorts.draw(),
          Map.of(
              "supervised.store.data-source", "store",
              "supervised.store.on-failure", "refuse",
              "supervised.store.timeout", "1m",
              "supervised.call.deadline", "3m"),
          Memo.class,
          Database.class)) {
        Entities<Memo> memos = node.supervisor().entities(Memo.class);
        memos.get("m").save("kept");
        available = new CompletableFuture<>();
        CompletableFuture<Boolean> deletion = CompletableFuture.supplyAsync(
            () -> memos.delete("m"), task -> new Thread(task).start());
        try {
          STOPPED.get(SOON.toSeconds(), SECONDS);
          assertThatThrownBy(memos.child("m").within(Duration.ofSeconds(1)).proxy()::text)
              .isInstanceOf(NotExecutedException.class)
              .isNotInstanceOf(NoSuchChildException.class);
        } finally {
          available.complete(true);
        }
        assertThat(deletion.get(SOON.toSeconds(), SECONDS)).isTrue();
        assertThatThrownBy(memos.get("m")::text).isInstanceOf(NoSuchChildException.class);
      }
    }
  }
}
