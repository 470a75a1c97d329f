package io.supervised.cdi.values;

import static io.supervised.cdi.values.GraphComparison.assertEqual;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Atomic;
import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SerializationException;
import io.supervised.Supervised;
import io.supervised.SupervisedException;
import io.supervised.cdi.Application;
import io.supervised.engine.child.state.InstanceState;
import io.supervised.engine.child.state.StateJson;
import io.supervised.engine.child.state.StateOwner;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.testing.TestPorts;
import jakarta.inject.Inject;
import java.io.StringReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends generated graphs of generated classes through a call, a rollback, a restart, a reminder, JSON and a release change. Each comes
 * back equal, or is refused for a reason that its generator has built in. {@code -Dvalues.minutes=10} runs longer, from
 * {@code -Dvalues.seed}.
 */
@Tag("slow")
class ValuePropertiesTest {

  private static final int FIRST_SEED = Integer.getInteger("values.seed", 1);
  private static final Duration LENGTH =
      Duration.ofMinutes(Integer.getInteger("values.minutes", 0));
  private static final int SCHEMAS = 4;
  private static final int GRAPHS = 15;
  private static final int MAX_BYTES = 64 << 10;

  /** The first size is within the limit in Java serialization, but not with a copy of the string in each line. The second is near it. */
  private static final List<Integer> MANY_LINES = List.of(1400, 7000);

  /** The graphs that a bean takes from this JVM, so that those which a call refuses also reach a state. */
  private static final Map<String, Object> OFFERED = new ConcurrentHashMap<>();

  private final int port = TestPorts.draw();
  private int kept;
  private int refused;

  record Note(Object content) {}

  @Atomic
  @Supervised(onDemand = true, durability = Durability.EACH_CALL)
  static class Vault {
    @Inject
    ChildContext self;

    @Keep
    Object value;

    @Keep
    boolean reminded;

    @ReadOnly
    Object echo(Object argument) {
      return argument;
    }

    void take() {
      value = OFFERED.remove(self.name());
    }

    void clearAndFail() {
      ((List<?>) value).clear();
      throw new IllegalStateException();
    }

    void moveToReminder() {
      self.remind("note", Duration.ZERO, new Note(value));
      value = null;
    }

    @Receive
    void on(Note note) {
      value = note.content();
      reminded = true;
    }

    @ReadOnly
    boolean isReminded() {
      return reminded;
    }

    @ReadOnly
    Object value() {
      return value;
    }
  }

  /** A vault of one release, without a node. */
  private static final class Release implements StateOwner {
    final Vault vault = new Vault();
    final StateRules rules = StateRules.of(
            Vault.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
        .orElseThrow();
    final InstanceState state = new InstanceState(rules);
    final Codec codec;

    Release(ClassLoader classes) {
      codec = new Codec(
              AllowList.of(List.of(Vault.class), List.of("generated.**")),
              List.of(),
              classes,
              MAX_BYTES,
              NoReferences.INSTANCE)
          .with(() -> Adapters.LEVEL, CallValues::new);
    }

    Release restore(Snapshot saved) throws Exception {
      state.restore("vault", this, saved, codec);
      return this;
    }

    Snapshot take() throws Exception {
      return state.take(this, codec);
    }

    @Override
    public Object invoke(Method method, Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      return method.invoke(vault, arguments);
    }

    @Override
    public Object target() {
      return vault;
    }
  }

  @Test
  void every_value_comes_back_equal_or_is_refused(@TempDir Path folder) throws Exception {
    Instant end = Instant.now().plus(LENGTH);
    int seed = FIRST_SEED;
    do {
      try {
        runBatch(seed, folder.resolve("batch-" + seed));
      } catch (Exception | AssertionError failed) {
        throw new AssertionError("-Dvalues.seed=" + seed + " fails", failed);
      }
      seed += SCHEMAS;
    } while (Instant.now().isBefore(end));
    System.out.printf("%d schemas: %d graphs kept, %d refused%n", seed - FIRST_SEED, kept, refused);
    assertThat(kept).isGreaterThan(2 * refused);
  }

  private void runBatch(int firstSeed, Path folder) throws Exception {
    List<GeneratedClasses> schemas = IntStream.range(firstSeed, firstSeed + SCHEMAS)
        .mapToObj(GeneratedClasses::new)
        .toList();
    Map<String, GeneratedGraph> stored = new LinkedHashMap<>();
    try (URLClassLoader first = compile(schemas, 0, folder);
        URLClassLoader second = compile(schemas, 1, folder)) {
      try (Application application = start(first, folder)) {
        for (int number = 0; number < SCHEMAS * GRAPHS; number++) {
          int schema = firstSeed + number / GRAPHS;
          int lines = number % (2 * GRAPHS) == 0 ? MANY_LINES.get(number / (2 * GRAPHS) % 2) : 0;
          long seed = (long) firstSeed * GRAPHS + number;
          String name = "graph-" + seed;
          GeneratedGraph graph = new GeneratedGraph(schema, seed, first, lines);
          try {
            OFFERED.put(name, new GeneratedGraph(schema, seed, first, lines).root);
            if (throughNode(graph, application, name)) {
              stored.put(name, graph);
              throughJsonAndReleases(graph, first, second);
            }
          } catch (Exception | AssertionError failed) {
            throw new AssertionError(name + " of schema " + schema, failed);
          }
        }
      }
      try (Application restarted = start(first, folder)) {
        for (Map.Entry<String, GeneratedGraph> child : stored.entrySet()) {
          assertEqual(
              child.getValue(),
              restarted.supervisor().child(Vault.class, child.getKey()).proxy().value());
        }
      }
    }
    kept += stored.size();
    refused += SCHEMAS * GRAPHS - stored.size();
  }

  private URLClassLoader compile(List<GeneratedClasses> schemas, int release, Path folder)
      throws Exception {
    Path classes = folder.resolve("release-" + release);
    GeneratedClasses.compile(schemas, release, classes);
    return new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
  }

  private Application start(ClassLoader classes, Path folder) {
    Map<String, String> settings = Map.of(
        "supervised.serialization.allow",
        "generated.**",
        "supervised.state.max-size",
        "" + MAX_BYTES,
        "supervised.store.path",
        folder.resolve("store").toString(),
        "supervised.store.sync",
        "false");
    return Application.start(port, settings, List.of(), classes, Vault.class);
  }

  /** Returns false if the graph was refused as a state. */
  private static boolean throughNode(GeneratedGraph graph, Application application, String name)
      throws Exception {
    Vault vault = application.supervisor().child(Vault.class, name).proxy();
    try {
      vault.take();
    } catch (SupervisedException refusal) {
      assertThat(graph.refusals).as(refusal.getMessage()).anyMatch(refusal.getMessage()::contains);
      assertThat(vault.value()).isNull();
      if (!graph.refusals.contains("SUPV04003")) { // a call passes a view as a copy
        assertThatThrownBy(() -> vault.echo(graph.root)).isInstanceOf(SerializationException.class);
      }
      return false;
    }
    assertEqual(graph, vault.echo(graph.root));
    assertThatThrownBy(vault::clearAndFail).isInstanceOf(IllegalStateException.class);
    assertEqual(graph, vault.value());
    application.supervisor().restartChild(name);
    assertEqual(graph, vault.value());
    vault.moveToReminder();
    await()
        .atMost(SOON)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(2))
        .until(vault::isReminded);
    assertEqual(graph, vault.value());
    return true;
  }

  private static void throughJsonAndReleases(
      GeneratedGraph graph, ClassLoader first, ClassLoader second) throws Exception {
    Release original = new Release(first);
    original.vault.value = graph.root;
    Snapshot saved = original.take();
    String json = StateJson.show(saved, original.rules, original.codec);
    assertEqual(
        graph,
        new Release(first)
            .restore(StateJson.parse(new StringReader(json), saved, original.rules, original.codec))
            .vault
            .value);
    try {
      Release next = new Release(second).restore(saved);
      assertEqual(graph, next.vault.value);
      assertEqual(graph, new Release(first).restore(next.take()).vault.value);
    } catch (SerializationException refusal) {
      // With its fields in another order, a release can enter a cycle at an immutable object.
      assertThat(graph.refusals).as(refusal.getMessage()).anyMatch(refusal.getMessage()::contains);
    } catch (UnreadableStateException refusal) {
      // Only Java serialization may refuse a release change, and only these graphs can need it.
      assertThat(graph.refusals).as(refusal.getMessage()).isNotEmpty();
      assertThat(json).as(refusal.getMessage()).contains("<serialized");
    }
  }
}
