package io.supervised.engine.child.state;

import static io.supervised.engine.child.state.Release.load;
import static io.supervised.engine.child.state.Release.save;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Keep;
import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kotlin.collections.CollectionsKt;
import kotlin.collections.MapsKt;
import kotlin.collections.SetsKt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A value comes back exactly, in a state and in a call, or is refused when it is written. */
@SuppressWarnings({"serial", "unchecked", "HidingField", "SameNameButDifferent"})
class ExactValuesTest {

  static class Entity {
    Long id;
  }

  static class Contract extends Entity implements Serializable {
    final transient Map<String, Integer> cache = new HashMap<>();
  }

  static class Identified {
    final long id;

    Identified(long id) {
      this.id = id;
    }
  }

  static class Invoice extends Identified implements Serializable {
    Invoice(long id) {
      super(id);
    }
  }

  /** Has its own serial form, which forgets the inherited field. */
  static class Forgetful extends Entity implements Serializable {
    Object content;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }
  }

  static class Careful extends Entity implements Serializable {
    private void writeObject(ObjectOutputStream out) throws IOException {
      out.writeObject(id);
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
      id = (Long) in.readObject();
    }
  }

  record Order(String id, List<Object> lines) {}

  static class Person {
    Order key;
    Object next;

    @Override
    public int hashCode() {
      return key.id().hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Person person && key.id().equals(person.key.id());
    }
  }

  static class Box {
    @Keep
    Object value;

    Box(Object value) {
      this.value = value;
    }

    void allow(
        Contract contract,
        Invoice invoice,
        Forgetful forgetful,
        Careful careful,
        Order order,
        Person person) {}
  }

  private static <T> T stored(T value) throws Exception {
    return (T) load(save(new Box(value)), new Box("")).value;
  }

  private static <T> T passed(T value) {
    Codec codec = new Release<>(new Box(""), 0, Release.CURRENT).codec;
    byte[] bytes = codec.encode(new Object[] {1, value}, "argument");
    return (T) codec.decode(bytes, 0, bytes.length, "argument")[1];
  }

  /** As inside an exception or another serial form. */
  private static <T> T serialized(T value) {
    Codec codec =
        new StateSerialization(new Release<>(new Box(""), 0, Release.CURRENT).codec).codec();
    byte[] bytes = codec.encode(new Object[] {1, value}, "argument");
    return (T) codec.decode(bytes, 0, bytes.length, "argument")[1];
  }

  private static <T> List<T> copies(T value) throws Exception {
    return List.of(stored(value), passed(value));
  }

  private static <T extends Entity> T withId(T entity) {
    entity.id = 7L;
    return entity;
  }

  private static Person person(int id, Object next) {
    Person person = new Person();
    person.key = new Order("p" + id, List.of());
    person.next = next;
    return person;
  }

  @Test
  void inherited_fields_survive_and_transient_ones_are_initialized() throws Exception {
    assertThat(copies(withId(new Contract()))).allMatch(copy -> copy.id == 7);
    assertThat(stored(new Contract()).cache).isEmpty();
    assertThat(copies(new Invoice(7))).allMatch(copy -> copy.id == 7);
    assertThat(copies(withId(new Entity()))).allMatch(copy -> copy.id == 7);
    assertThat(copies(withId(new Careful()))).allMatch(copy -> copy.id == 7);
  }

  @Test
  void java_serialization_never_drops_an_inherited_value() {
    assertThatThrownBy(() -> stored(List.of(withId(new Forgetful()))))
        .hasMessageContainingAll("SUPV00339", "value[0]");
    assertThatThrownBy(() -> serialized(List.of(withId(new Contract()))))
        .hasMessageContainingAll("SUPV00339", "argument 2[0]");
    assertThat(serialized(new Contract()).id).isNull();
    Forgetful unreadable = new Forgetful();
    unreadable.content = new Invoice(7);
    assertThatThrownBy(() -> stored(unreadable)).hasMessageContaining("SUPV00334");
  }

  @Test
  void a_cycle_back_to_a_record_or_immutable_list_is_refused_with_its_path() {
    Order order = new Order("a", new ArrayList<>());
    order.lines().add(new Order("b", List.of(order)));
    assertThatThrownBy(() -> stored(order))
        .hasMessageContainingAll("SUPV04002", "value.lines[0].lines[0]");
    assertThatThrownBy(() -> passed(order)).hasMessageContaining("SUPV00341");
    assertThatThrownBy(() -> serialized(order)).hasMessageContaining("SUPV00341");
    List<Object> inner = new ArrayList<>();
    inner.add(List.of(inner));
    assertThatThrownBy(() -> stored(inner.get(0))).hasMessageContaining("SUPV04002");
    Forgetful opaque = new Forgetful();
    opaque.content = order;
    assertThatThrownBy(() -> stored(opaque)).hasMessageContaining("SUPV00341");
  }

  @Test
  @SuppressWarnings("ReferenceEquality")
  void a_cycle_that_java_serialization_restores_is_kept() throws Exception {
    AtomicReference<Object> reference = new AtomicReference<>();
    reference.set(Arrays.asList(reference, 1));
    assertThat(copies(reference)).allMatch(copy -> ((List<?>) copy.get()).get(0) == copy);
  }

  @Test
  void an_immutable_set_in_a_cycle_finds_its_elements() throws Exception {
    Person one = person(1, null);
    one.next = person(2, Set.of(one, person(3, null), person(4, null)));
    assertThat(copies(one)).allMatch(copy -> ((Set<?>) ((Person) copy.next).next).contains(copy));
  }

  @Test
  void the_depth_of_a_graph_is_not_limited() throws Exception {
    Object chain = null;
    for (int id = 0; id < 5000; id++) {
      chain = id % 2 == 0 ? person(id, chain) : new Order("", List.of(Optional.of(chain)));
    }
    Object deep = new HashSet<>(Set.of(person(-1, chain)));
    byte[] bytes = save(new Box(deep)).bytes();
    assertThat(bytes[4]).isEqualTo((byte) 3);
    for (Object copy : copies(deep)) {
      assertThat(save(new Box(copy)).bytes()).isEqualTo(bytes);
    }
  }

  @Test
  void a_serial_form_that_is_too_deep_to_read_is_refused() {
    Forgetful opaque = new Forgetful();
    for (int level = 0; level < 260; level++) {
      opaque.content = new Object[] {opaque.content};
    }
    assertThatThrownBy(() -> stored(opaque)).hasMessageContaining("SUPV00333");
  }

  @Test
  void a_state_that_is_within_the_limit_in_java_serialization_is_still_stored_by_field()
      throws Exception {
    List<UUID> ids = IntStream.range(0, 8000).mapToObj(id -> new UUID(id, id)).toList();
    Snapshot saved = save(new Box(ids));
    assertThat(saved.bytes().length).isGreaterThan(Release.MAX_BYTES);
    assertThat(StateJson.show(saved)).doesNotContain("<serialized");
    assertThat(copies(ids)).containsOnly(ids);
  }

  @Test
  void a_state_that_fits_because_it_repeats_an_object_can_be_saved_again_after_a_restore()
      throws Exception {
    for (List<?> repeated : List.of(
        Collections.nCopies(5, "x".repeat(120_000)),
        Collections.nCopies(30_000, new UUID(1, 2)),
        Collections.nCopies(30_000, "ten chars."))) {
      assertThat(stored(stored(new ArrayList<>(repeated)))).isEqualTo(repeated);
    }
  }

  record Tagged(String id) {
    Tagged {
      id = "order-" + id;
    }
  }

  static class Tags {
    @Keep
    Tagged last = new Tagged("1");
  }

  @Test
  void a_record_whose_constructor_would_change_it_again_is_refused() {
    assertThatThrownBy(() -> save(new Tags())).hasMessageContaining("SUPV04006: last");
  }

  static Stream<List<Object>> views() {
    Map<Integer, String> hashed = new HashMap<>(Map.of(1, "a"));
    Map<Integer, String> concurrent = new ConcurrentHashMap<>();
    TreeMap<Integer, String> sorted = new TreeMap<>(hashed);
    TreeSet<Integer> numbers = new TreeSet<>(Set.of(1, 2));
    List<String> list = new ArrayList<>(List.of("a", "b"));
    String[] array = {"a"};
    Set<Thread.State> states = EnumSet.noneOf(Thread.State.class);
    return Stream.of(
        List.of(hashed, hashed.keySet()),
        List.of(hashed, Collections.unmodifiableCollection(hashed.values())),
        List.of(hashed, Collections.unmodifiableMap(hashed).entrySet()),
        List.of(concurrent, concurrent.keySet()),
        List.of(sorted, sorted.descendingMap()),
        List.of(sorted, sorted.headMap(5).values()),
        List.of(numbers, numbers.descendingSet()),
        List.of(numbers, numbers.tailSet(2)),
        List.of(list, list.subList(1, 2)),
        List.of(array, Arrays.asList(array)),
        List.of(states, Collections.unmodifiableSet(states)));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("views")
  void a_view_is_refused_only_together_with_its_collection(List<Object> pair) throws Exception {
    Release<Views> release = new Release<>(new Views());
    release.bean.source = pair.get(0);
    release.bean.view = pair.get(1);
    assertThatThrownBy(release::take).hasMessageContaining("SUPV04003: view");
    release.bean.source =
        List.of(new ArrayList<>(List.of("a", "c")), new HashMap<>(Map.of(1, "a")));
    assertThat(load(release.take(), new Views()).view).hasToString(pair.get(1).toString());
  }

  static class Views {
    @Keep
    Object source;

    @Keep
    Object view;

    @Keep
    Thread.State allowed;
  }

  static Stream<Object> collections() {
    List<Object> builder = CollectionsKt.createListBuilder();
    builder.add(new Order("a", List.of()));
    Map<Object, Object> mapBuilder = MapsKt.createMapBuilder();
    mapBuilder.put(1, 2);
    return Stream.of(
        Collections.emptyList(),
        Collections.singletonList(1),
        List.of(1),
        Stream.of(1).toList(),
        new LinkedBlockingQueue<>(List.of(1)),
        new LinkedBlockingDeque<>(5),
        new ArrayBlockingQueue<>(3, false, List.of(1, 2)),
        new PriorityBlockingQueue<>(List.of(2, 1)),
        CollectionsKt.emptyList(),
        SetsKt.emptySet(),
        MapsKt.emptyMap(),
        CollectionsKt.build(builder),
        MapsKt.build(mapBuilder),
        new kotlin.collections.ArrayDeque<>(List.of(1)),
        new kotlin.Pair<>(1, kotlin.Unit.INSTANCE),
        new Timestamp(5));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("collections")
  void a_library_value_keeps_its_class_in_state_call_and_json(Object value) throws Exception {
    Release<Box> release = new Release<>(new Box(value));
    Snapshot saved = release.take();
    assertThat(release.parse(release.show(saved), saved).bytes()).isEqualTo(saved.bytes());
    for (Object copy : copies(value)) {
      assertThat(copy).hasSameClassAs(value).hasToString(value.toString());
      if (value instanceof BlockingQueue<?> queue) {
        assertThat(((BlockingQueue<?>) copy).remainingCapacity())
            .isEqualTo(queue.remainingCapacity());
      }
    }
  }

  @Test
  void a_kotlin_object_remains_the_one_instance() throws Exception {
    assertThat(copies(kotlin.Unit.INSTANCE)).allMatch(copy -> copy == kotlin.Unit.INSTANCE);
  }

  @Test
  void a_call_enforces_the_allow_list_and_names_the_path() {
    assertThatThrownBy(() -> passed(person(1, new Views())))
        .hasMessageContaining("SUPV00335: argument 2 -> next");
    byte[] bytes = new Release<>(new Box("")).codec.encode(new Object[] {new Entity()}, "argument");
    assertThatThrownBy(
            () -> new Release<>(new Views()).codec.decode(bytes, 0, bytes.length, "argument"))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("SUPV04004");
  }

  static class First {
    static class Price {
      String currency = "EUR";
    }

    static class Offer extends Price {
      Map<String, Integer> stock = new HashMap<>();
    }

    @Keep
    Offer offer = new Offer();

    @Keep
    Map<Integer, Integer> bids = new HashMap<>();

    @Keep
    Map<Integer, Integer> chosen = new HashMap<>();
  }

  static class Second {
    static class Price {
      String currency;
    }

    static class Offer extends Price {
      String currency = "USD";
      Map<String, Integer> stock = new ConcurrentHashMap<>();
    }

    @Keep
    Offer offer;

    @Keep
    NavigableMap<Integer, Integer> bids = new TreeMap<>(Comparator.reverseOrder());

    @Keep
    Map<Integer, Integer> chosen = new ConcurrentHashMap<>();
  }

  @Test
  void a_field_that_shadows_an_inherited_one_is_added_and_removed() throws Exception {
    Second second = load(save(new First()), new Second());
    assertThat(((Second.Price) second.offer).currency).isEqualTo("EUR");
    assertThat(second.offer.currency).isEqualTo("USD");
    second.offer.currency = "CHF";
    Release<First> back = new Release<>(new First()).restore(save(second));
    assertThat(back.bean.offer.currency).isEqualTo("EUR");
    assertThat(load(back.take(), new Second()).offer.currency).isEqualTo("CHF");
  }

  @Test
  void a_collection_follows_a_changed_initial_value_unless_the_application_replaced_it()
      throws Exception {
    Release<First> first = new Release<>(new First()).begin();
    first.bean.bids.putAll(Map.of(98, 1, 99, 1));
    first.bean.chosen = new LinkedHashMap<>();
    Second second = new Release<>(new Second()).begin().restore(first.take()).bean;
    assertThat(second.bids.keySet()).containsExactly(99, 98);
    assertThat(second.offer.stock).isInstanceOf(ConcurrentHashMap.class);
    assertThat(second.chosen).isExactlyInstanceOf(LinkedHashMap.class);
    assertThat(new Release<>(new First()).begin().restore(first.take()).bean.chosen)
        .isExactlyInstanceOf(LinkedHashMap.class);
  }

  @Test
  void a_class_that_is_found_without_former_names_is_reported() throws Exception {
    Release<Second> second = new Release<>(new Second());
    assertThat(second.rules.check("shop", save(new First()), second.codec).guessedClasses())
        .containsExactly(Map.entry(First.Offer.class.getName(), Second.Offer.class.getName()));
  }
}
