package io.supervised.cdi.memory;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ActivationFailedException;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.cdi.LogBook;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.Launcher;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with a small heap and no setting for it, in a JVM of its own. */
@Tag("processes")
@Tag("proves:heap")
class HeapPressureTest {

  private static final int SIZE = 100_000;

  /** Their bytes exceed the heap. */
  private static final int DOCUMENTS = 1_500;

  private static final List<byte[]> OWN_DATA = new ArrayList<>();
  static volatile Object garbage;

  @TempDir
  private Path store;

  @SupervisedEntity(passivateAfter = "2h")
  public static class Document {
    @Inject
    ChildContext self;

    @Keep
    byte[] content = {};

    transient byte[] cache = {};

    public void write(int bytes) {
      content = new byte[bytes];
      new Random(1).nextBytes(content);
    }

    public void fillCache(int bytes) {
      cache = new byte[bytes];
    }

    public void writeAndSchedule(int bytes) {
      write(bytes);
      self.schedule(Duration.ofHours(1), () -> write(0));
    }

    @ReadOnly
    public int size() {
      return content.length + cache.length;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "states, Serial",
    "growth, G1",
    "caches, G1",
    "caches, Serial",
    "tasks, G1",
    "tasks, Serial",
    "garbage, G1",
    "garbage, Serial",
    "own data, Serial",
    "own data, Parallel",
    "own data and caches, Serial",
    "no store, G1",
    "no store, Serial"
  })
  void the_node_stays_within_its_heap(String load, String collector) {
    run(load, collector, 128);
  }

  @Test
  @Tag("gate")
  void idle_entities_make_room_for_new_ones() {
    run("states", "G1", 128);
  }

  @ParameterizedTest
  @ValueSource(strings = {"G1", "Serial"})
  void a_restart_activates_no_more_than_fits(String collector) {
    run("roomy", collector, 2_048);
    run("restart", collector, 160);
  }

  private void run(String load, String collector, int megabytes) {
    Launcher.Result result = Launcher.jvm(HeapPressureTest.class, load, TestPorts.draw(), store)
        .options(
            "-Xmx" + megabytes + "m",
            "-XX:+Use" + collector + "GC",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:TieredStopAtLevel=1")
        .run();
    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output()).as("a warning of Infinispan").doesNotContain("ISPN000977");
  }

  public static void main(String[] arguments) {
    Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    String load = arguments[0];
    ClusterSupervisor node = Application.start(
            Integer.parseInt(arguments[1]),
            load.equals("no store") ? Map.of() : Map.of("supervised.store.path", arguments[2]),
            Document.class)
        .supervisor();
    Entities<Document> documents = node.entities(Document.class);
    switch (load) {
      case "states" -> {
        documents.get("with task").writeAndSchedule(0);
        documents.get("with task").fillCache(1);
        forEach(documents, DOCUMENTS, each -> each.write(SIZE));
        forEach(documents, DOCUMENTS, each -> assertThat(each.size()).isEqualTo(SIZE));
        assertThat(documents.get("with task").size()).as("its cache").isOne();
      }
      case "growth" -> {
        forEach(documents, 4 * DOCUMENTS, each -> each.write(1));
        Executor callers = Executors.newFixedThreadPool(16);
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        forEach(
            documents,
            DOCUMENTS / 3,
            each -> writes.add(CompletableFuture.runAsync(() -> each.write(3 * SIZE), callers)));
        writes.forEach(CompletableFuture::join);
      }
      case "caches" -> forEach(documents, 2 * DOCUMENTS, each -> each.fillCache(SIZE));
      case "tasks" -> assertRefusal(node, each -> each.writeAndSchedule(SIZE / 10));
      case "no store" -> assertRefusal(node, each -> each.write(SIZE / 10));
      case "garbage" -> {
        List<byte[]> ofOthers = new ArrayList<>();
        forEach(documents, 2 * DOCUMENTS, each -> {
          ofOthers.add(new byte[SIZE]);
          if (ofOthers.size() == 600) {
            ofOthers.clear();
          }
          each.write(1);
        });
      }
      case "own data" -> {
        addOwnData(documents);
        forEach(documents, 100, each -> each.fillCache(1));
        callWithGarbage(documents, calls -> calls > 500);
        forEach(documents, 100, each -> assertThat(each.size()).as("its cache").isOne());
      }
      case "own data and caches" -> {
        addOwnData(documents);
        forEach(documents, DOCUMENTS, each -> {
          garbage = new byte[10 * SIZE];
          each.fillCache(SIZE);
        });
      }
      case "roomy" -> {
        forEach(documents, DOCUMENTS, each -> each.write(SIZE / 2));
        assertThat(node.countPassivatedChildren()).isZero();
      }
      case "restart" ->
        forEach(documents, DOCUMENTS, each -> assertThat(each.size()).isEqualTo(SIZE / 2));
      default -> throw new IllegalArgumentException(load);
    }
    Runtime.getRuntime().halt(0);
  }

  /** Fills the old generation with other objects, and returns once the node has found that. */
  private static void addOwnData(Entities<Document> documents) {
    documents.get(-1).write(1);
    System.gc();
    try (LogBook log = new LogBook("io.supervised")) {
      Runtime heap = Runtime.getRuntime();
      long missing = heap.maxMemory() * 76 / 100 - heap.totalMemory() + heap.freeMemory();
      LongStream.range(0, missing / 16_400).forEach(any -> OWN_DATA.add(new byte[16_384]));
      callWithGarbage(
          documents, calls -> log.lines().stream().anyMatch(line -> line.contains("SUPV03333")));
    }
  }

  private static void callWithGarbage(Entities<Document> documents, IntPredicate enough) {
    AtomicInteger calls = new AtomicInteger();
    await().atMost(SOON).pollInSameThread().pollInterval(Duration.ofMillis(5)).until(() -> {
      garbage = new byte[3 * SIZE];
      documents.get(-1).write(1);
      return enough.test(calls.incrementAndGet());
    });
  }

  private static void forEach(Entities<Document> documents, int count, Consumer<Document> call) {
    IntStream.range(0, count).mapToObj(documents::get).forEach(call);
  }

  private static void assertRefusal(ClusterSupervisor node, Consumer<Document> call) {
    Entities<Document> documents = node.entities(Document.class);
    AtomicInteger created = new AtomicInteger();
    do { // a refusal ends at once if the passivation can still make room
      assertThatThrownBy(() ->
              Stream.generate(() -> documents.get(created.getAndIncrement())).forEach(call))
          .isInstanceOf(ActivationFailedException.class)
          .hasMessageContaining("SUPV03330");
    } while (!node.problems().affectedByKind().containsKey("memory-low"));
    assertThat(documents.get(0).size()).isPositive();
  }
}
