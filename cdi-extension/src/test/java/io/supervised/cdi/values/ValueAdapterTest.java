package io.supervised.cdi.values;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Struct;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.cdi.Application;
import io.supervised.cdi.values.ForeignValues.Opaque;
import io.supervised.cdi.values.ForeignValues.Plain;
import io.supervised.cdi.values.ForeignValues.Taxed;
import io.supervised.engine.child.state.InstanceState;
import io.supervised.engine.child.state.StateJson;
import io.supervised.engine.child.state.StateOwner;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.AdapterRules;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import io.supervised.spi.ValueAdapter;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.StringReader;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends generated values that need adapters along every route of a node. Each comes back equal, or is refused when it is given. {@code
 * -Dvalues.count=5000} runs longer, from {@code -Dvalues.seed}.
 */
@Tag("nodes")
@SuppressWarnings("serial")
class ValueAdapterTest {
  private static final int FIRST_SEED = Integer.getInteger("values.seed", 1);
  private static final int COUNT = Integer.getInteger("values.count", 80);

  private final int port = TestPorts.draw();

  @ApplicationScoped
  static class PathAdapter implements ValueAdapter<Path, String> {
    @Override
    public String toStored(Path path) {
      return path.toString();
    }

    @Override
    public Path fromStored(String text) {
      return Path.of(text);
    }
  }

  @Dependent
  static class SecondPathAdapter extends PathAdapter {}

  @Alternative
  @Priority(1)
  @Dependent
  static class RootedPathAdapter extends PathAdapter {
    @Override
    public Path fromStored(String text) {
      return Path.of("/").resolve(text);
    }
  }

  @RequestScoped
  static class ListAdapter implements ValueAdapter<List<String>, String> {
    @Override
    public String toStored(List<String> list) {
      return String.join(",", list);
    }

    @Override
    public List<String> fromStored(String text) {
      return List.of(text.split(",", -1));
    }
  }

  record Note(
      Object content, Plain plain, Opaque opaque, Taxed taxed, Struct struct, BytesValue bytes) {
    Note(Object content) {
      this(content, null, null, null, null, null);
    }
  }

  static class Rejected extends RuntimeException {
    final Object content;

    Rejected(Object content) {
      this.content = content;
    }
  }

  @ApplicationScoped
  static class Inbox {
    private final List<Object> received = new CopyOnWriteArrayList<>();

    void on(@Observes @ClusterWide Note note) {
      add(note.content());
    }

    void add(Object content) {
      received.add(content);
    }

    List<Object> received() {
      return received;
    }
  }

  @Supervised(onDemand = true, durability = Durability.EACH_CALL)
  static class Vault {
    @Inject
    ChildContext self;

    @Inject
    Inbox inbox;

    @Inject
    @ClusterWide
    Event<Note> events;

    @Keep
    Object value;

    Object keep(Object argument) {
      value = argument;
      return argument;
    }

    void generate(int seed) {
      value = new ForeignValues(seed).next();
    }

    void send(Child<Vault> receiver) {
      self.remind("note", Duration.ZERO, new Note(value));
      self.sendReliably(receiver, new Note(value));
      events.fire(new Note(value));
    }

    @Receive
    void on(Note note) {
      inbox.add(note.content());
    }

    @ReadOnly
    void reject() throws Rejected {
      throw new Rejected(value);
    }

    @ReadOnly
    Object value() {
      return value;
    }
  }

  private static void assertSame(Object expected, Object actual) {
    assertThat(actual).isEqualTo(expected).hasToString(expected.toString());
  }

  @Test
  void every_value_comes_back_equal_on_every_route_or_is_refused() {
    try (Application application =
        Application.start(port, Map.of(), Vault.class, Inbox.class, PathAdapter.class)) {
      for (int seed = FIRST_SEED; seed < FIRST_SEED + COUNT; seed++) {
        try {
          alongAllRoutes(application, seed);
        } catch (RuntimeException | AssertionError failed) {
          throw new AssertionError("-Dvalues.seed=" + seed + " fails", failed);
        }
      }
      aTreeKeepsItsSharedNodes(application.supervisor());
    }
  }

  private static void alongAllRoutes(Application application, int seed) {
    ForeignValues values = new ForeignValues(seed);
    Object value = values.next();
    Supervisor supervisor = application.supervisor();
    Vault vault = supervisor.child(Vault.class, "vault").proxy();
    if (values.refusal != null) {
      assertThatThrownBy(() -> vault.keep(value)).hasMessageContaining(values.refusal);
      assertThatThrownBy(() -> vault.generate(seed)).hasMessageContaining(values.refusal);
      return;
    }
    assertSame(value, vault.keep(value));
    supervisor.restartChild("vault");
    assertSame(value, vault.value());
    assertThatThrownBy(vault::reject)
        .isInstanceOfSatisfying(Rejected.class, thrown -> assertSame(value, thrown.content));
    List<Object> received = application.get(Inbox.class).received();
    received.clear();
    vault.send(supervisor.child(Vault.class, "receiver"));
    await()
        .atMost(SOON)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(2))
        .until(() -> received.size() == 3);
    received.forEach(copy -> assertSame(value, copy));
    assertSame(value, throughJson(value));
  }

  private static Object throughJson(Object value) {
    StateRules rules = StateRules.of(Vault.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
        .orElseThrow();
    Codec codec = new Codec(
            AllowList.of(List.of(Vault.class), List.of()),
            List.of(AdapterRules.define(new PathAdapter())),
            Vault.class.getClassLoader(),
            1 << 20,
            NoReferences.INSTANCE)
        .with(() -> Adapters.LEVEL, CallValues::new);
    Vault vault = new Vault();
    vault.value = value;
    StateOwner owner = new StateOwner() {
      @Override
      public Object invoke(Method method, Object[] arguments) {
        throw new UnsupportedOperationException();
      }

      @Override
      public Object target() {
        return vault;
      }
    };
    try {
      InstanceState state = new InstanceState(rules);
      Snapshot saved = state.take(owner, codec);
      state.restore(
          "vault",
          owner,
          StateJson.parse(
              new StringReader(StateJson.show(saved, rules, codec)), saved, rules, codec),
          codec);
      return vault.value;
    } catch (Exception failed) {
      throw new AssertionError(failed);
    }
  }

  private static void aTreeKeepsItsSharedNodes(Supervisor supervisor) {
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    ArrayNode items = document.putArray("items");
    Vault vault = supervisor.child(Vault.class, "vault").proxy();
    List<?> copy = (List<?>) vault.keep(List.of(document, items));
    assertThat(copy.get(1)).isSameAs(((ObjectNode) copy.get(0)).get("items"));
  }

  @Test
  void an_alternative_replaces_the_adapter_of_its_type() {
    try (Application application = Application.start(
        port, Map.of(), Vault.class, Inbox.class, PathAdapter.class, RootedPathAdapter.class)) {
      assertThat(application.supervisor().child(Vault.class, "vault").proxy().keep(Path.of("a")))
          .isEqualTo(Path.of("/a"));
    }
  }

  /** The node could copy these itself, so only their content shows that an adapter was applied. */
  record Direct<T>(T content) {}

  record Inherited<T>(T content) {}

  record Produced<T>(T content) {}

  record Restricted(String text) {}

  abstract static class TextAdapter<T> implements ValueAdapter<T, List<?>> {
    @Override
    public List<?> toStored(T value) {
      return List.of("adapted");
    }
  }

  @Dependent
  static class DirectAdapter implements ValueAdapter<Direct<?>, String> {
    @Override
    public String toStored(Direct<?> value) {
      return "adapted";
    }

    @Override
    public Direct<?> fromStored(String text) {
      return new Direct<>(text);
    }
  }

  @ApplicationScoped
  static class InheritedAdapter extends TextAdapter<Inherited<? extends CharSequence>> {
    @Override
    public Inherited<? extends CharSequence> fromStored(List<?> stored) {
      return new Inherited<>((String) stored.get(0));
    }
  }

  @Singleton
  @Typed(RestrictedAdapter.class)
  static class RestrictedAdapter extends TextAdapter<Restricted> {
    @Override
    public Restricted fromStored(List<?> stored) {
      return new Restricted((String) stored.get(0));
    }

    @Produces
    @Typed
    @SuppressWarnings("rawtypes")
    static TextAdapter<Produced> produced() {
      return new TextAdapter<>() {
        @Override
        public Produced fromStored(List<?> stored) {
          return new Produced<>((String) stored.get(0));
        }
      };
    }
  }

  @Test
  void an_adapter_applies_although_a_wildcard_or_typed_hides_its_interface() {
    try (Application application = Application.start(
        port,
        Map.of(),
        Vault.class,
        Inbox.class,
        DirectAdapter.class,
        InheritedAdapter.class,
        RestrictedAdapter.class)) {
      Vault vault = application.supervisor().child(Vault.class, "vault").proxy();
      vault.keep(
          List.of(new Direct<>(""), new Inherited<>(""), new Produced<>(""), new Restricted("")));
      application.supervisor().restartChild("vault");
      assertThat(vault.value())
          .isEqualTo(List.of(
              new Direct<>("adapted"),
              new Inherited<>("adapted"),
              new Produced<>("adapted"),
              new Restricted("adapted")));
    }
  }

  @Test
  void conflicting_or_unusable_adapters_fail_the_deployment() {
    assertThatThrownBy(() -> Application.start(
            port, Map.of(), PathAdapter.class, SecondPathAdapter.class, ListAdapter.class))
        .hasMessageContainingAll("SUPV07304", "SUPV07305", "@RequestScoped", "java.util.List");
  }

  @SupervisedEntity
  static class Upload {
    @Keep
    @Indexed
    Path file;

    void store(Path target) {
      file = target;
    }
  }

  @Test
  void an_adapted_field_can_be_indexed() {
    try (Application application =
        Application.start(port, Map.of(), Upload.class, PathAdapter.class)) {
      Entities<Upload> uploads = application.supervisor().entities(Upload.class);
      uploads.get(1).store(Path.of("a"));
      assertThat(uploads.query().equalTo("file", Path.of("a")).ids()).containsExactly("1");
    }
  }
}
