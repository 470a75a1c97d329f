package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.BeforeLastSnapshot;
import io.supervised.ChildContext;
import io.supervised.ChildState;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Stateful;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The writes that create and delete an entity, on a node with a strict database store. */
@Tag("nodes")
class LifeWritesTest {
  private static final int LIVES = 50;
  private static final CompletableFuture<Boolean> SLOW_START = new CompletableFuture<>();
  private static TestDatabase database;
  private static Application node;

  @Dependent
  static class Database {
    @Produces
    @Named("store")
    DataSource source() {
      return database.source();
    }
  }

  @SupervisedEntity
  static class Order {
    @Inject
    ChildContext self;

    @Keep
    private int paid;

    @PostConstruct
    void start() {
      if (self.id().equals("slow")) {
        SLOW_START.join();
      }
    }

    int pay() {
      return ++paid;
    }
  }

  @SupervisedEntity
  static class Note implements Stateful<String> {
    static final List<String> CALLBACKS = new CopyOnWriteArrayList<>();

    private String text = "";

    void write(String next) {
      text = next;
    }

    @Override
    public String snapshot() {
      CALLBACKS.add("snapshot");
      return text;
    }

    @Override
    public void restore(String kept) {
      text = kept;
    }

    @BeforeLastSnapshot
    void prepare() {
      CALLBACKS.add("prepare");
    }

    @PreDestroy
    void destroy() {
      CALLBACKS.add("destroy");
    }
  }

  @BeforeAll
  static void start() {
    database = new TestDatabase();
    node = Application.start(
        TestPorts.draw(),
        Map.of(
            "supervised.store.data-source", "store",
            "supervised.store.on-failure", "refuse",
            "supervised.segments", "16"),
        Order.class,
        Note.class,
        Database.class);
  }

  @AfterAll
  static void stop() throws SQLException {
    SLOW_START.complete(true);
    node.close();
    database.close();
  }

  private static Entities<Order> orders() {
    return node.supervisor().entities(Order.class);
  }

  private static ChildRegistry registry() {
    return new ArchiveProbe(node.supervisor()).registry();
  }

  private static long writes() {
    return registry().committer().directWrites() + registry().committer().gridWrites();
  }

  private static ChildEntry stateOf(String id) {
    return registry().readState("order/" + id, Consistency.ACKNOWLEDGED).orElseThrow();
  }

  private static void live(String id) {
    for (int call = 1; call <= 3; call++) {
      assertThat(orders().get(id).pay()).isEqualTo(call);
    }
    assertThat(orders().delete(id)).isTrue();
  }

  @Test
  void a_life_of_three_calls_takes_five_writes() {
    live("warm");
    long before = writes();

    for (int life = 0; life < LIVES; life++) {
      live("life" + life);
    }

    // Not exactly, because the node writes records of its own, and announces a start that is slow.
    assertThat((writes() - before) / (double) LIVES).isBetween(5.0, 5.5);
    assertThat(DeletionMark.isMark(stateOf("life0").desired())).isTrue();
    live("life0");
  }

  @Test
  void a_deleted_entity_runs_its_callbacks_but_takes_no_last_snapshot() {
    Entities<Note> notes = node.supervisor().entities(Note.class);
    notes.get("draft").write("obsolete");
    Note.CALLBACKS.clear();

    assertThat(notes.delete("draft")).isTrue();

    assertThat(Note.CALLBACKS).containsExactly("prepare", "destroy");
  }

  @Test
  void an_entity_whose_instance_takes_long_to_create_is_listed_as_starting() {
    CompletionStage<Integer> paid = orders().child("slow").callAsync(Order::pay);

    await()
        .atMost(SOON)
        .until(() -> registry()
            .read("order/slow", Consistency.ACKNOWLEDGED)
            .flatMap(ChildEntry::child)
            .filter(child -> child.state() == ChildState.STARTING)
            .isPresent());
    SLOW_START.complete(true);

    assertThat(paid).succeedsWithin(SOON).isEqualTo(1);
    await().atMost(SOON).until(() -> node.supervisor().whereIs("order/slow").isPresent());
  }

  @Test
  void an_entity_that_finds_its_mark_is_deleted_instead_of_running_on_an_empty_state() {
    orders().get("marked").pay();
    ChildEntry last = stateOf("marked");
    Version next = new Version(last.written().grant(), last.written().sequence() + 1);
    registry()
        .put(RegistryKey.stateOf("order/marked"), DeletionMark.of(last.desired().startId(), next));
    await().atMost(SOON).until(() -> DeletionMark.isMark(stateOf("marked").desired()));

    node.supervisor().restartChild("order/marked");

    await().atMost(SOON).until(() -> orders().ifExists("marked").isEmpty());
    await().atMost(SOON).ignoreExceptions().until(() -> orders().get("marked").pay() > 0);
    assertThat(stateOf("marked").desired().startId())
        .isNotEqualTo(last.desired().startId());
  }
}
