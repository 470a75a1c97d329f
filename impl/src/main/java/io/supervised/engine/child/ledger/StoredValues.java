package io.supervised.engine.child.ledger;

import static io.supervised.engine.base.reflect.Reflection.simpleName;
import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.codec.mapping.DeclaredType;
import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.mapping.TreeBinder;
import io.supervised.engine.codec.mapping.TreeBuilder;
import io.supervised.engine.codec.tree.LimitExceededException;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages and results of one bean in the state format, so that their classes can change between releases. A state retains
 * what a release has misread, but a delivery is final, so reading is stricter. Methods throw {@link SerializationException}. Thread-safe.
 */
public final class StoredValues {
  private static final Shape ROOT = Shape.of(NodeKind.OBJECT, "", "value");

  /** The empty section of a value whose class was the only one with its simple name in the application that wrote it. */
  private static final String UNIQUE = "unique";

  /** Receives the differences between a stored value and this release that do not prevent reading it. */
  public interface Differences {
    /** The value was read without a field, given by class and path. */
    void unknownField(String field);

    /** A stored class was read as another one, without {@code @FormerNames}.  */
    default void guessedClass(String stored, String local) {}
  }

  private final DeclaredType bean;
  private final BeanSchema schema;
  private final StateSerialization serialization;

  /** Arguments are hashed, not stored, so the size limit of a state does not apply. */
  private final StateSerialization unlimited;

  private final Collection<Method> methods;
  private final Set<String> overloaded;
  private final Receivers receivers;
  private final ClassNames names;
  private final Differences differences;

  /** Logs each difference once. */
  public StoredValues(Class<?> bean, Codec codec) {
    this(bean, codec, new LoggedDifferences(bean.getName(), ConcurrentHashMap.newKeySet()));
  }

  public StoredValues(Class<?> bean, Codec codec, Differences differences) {
    this.bean = DeclaredType.of(bean);
    this.schema = new BeanSchema(bean, ROOT, List.of(DeclaredType.ANY));
    this.serialization = new StateSerialization(codec);
    this.unlimited = new StateSerialization(codec.withMaxBytes(1 << 30));
    this.methods = MethodTable.of(bean).all().values();
    Set<String> seen = new HashSet<>();
    this.overloaded = methods.stream()
        .filter(method -> !method.isBridge() && !seen.add(method.getName()))
        .map(Method::getName)
        .collect(Collectors.toSet());
    this.receivers = Receivers.of(bean);
    this.names = new ClassNames(bean);
    this.differences = differences;
  }

  public Receivers receivers() {
    return receivers;
  }

  public int maxBytes() {
    return serialization.maxBytes();
  }

  public byte[] write(Object value) {
    try {
      TreeNode root = serialization.codec().carried().addTo(tree(value, serialization));
      TreeNode object = objectIn(root);
      boolean unique =
          object != null && !serialization.codec().hasOtherClassWithSimpleName(object.type());
      return new StateDocument(root, unique ? Map.of(UNIQUE, new byte[0]) : Map.of())
          .write(maxBytes());
    } catch (LimitExceededException exceeded) {
      throw serialization.tooLarge(value.getClass(), "value");
    }
  }

  /** The value of a root if it is an object or an enum constant. */
  private static @Nullable TreeNode objectIn(TreeNode root) {
    return root.field("value") instanceof TreeNode node
            && (node.kind() == NodeKind.OBJECT || node.kind() == NodeKind.ENUM)
        ? node
        : null;
  }

  private TreeNode tree(Object value, StateSerialization with) {
    return new TreeBuilder(schema, with).build(ROOT, new Object[] {value});
  }

  /** The {@link CallFingerprint} of a call, which all releases understand. */
  public long fingerprint(Method method, @Nullable Object[] arguments) {
    return new CallFingerprint(schema)
        .of(method.getName(), tree(Arrays.asList(arguments), unlimited));
  }

  /**
   * The two {@link ExactFingerprint}s of a call: with and without the parameter types. The first is to be stored, and has the types if
   * the method is overloaded. The second matches a key from a release in which that was different.
   */
  public List<Long> exactFingerprints(Method method, @Nullable Object[] arguments) {
    long plain = new ExactFingerprint(schema, names)
        .of(method.getName(), tree(Arrays.asList(arguments), unlimited));
    long typed = CallFingerprint.hash(plain + " "
        + Stream.of(method.getParameterTypes())
            .map(type -> names.stable(type.getName()))
            .toList());
    return overloaded.contains(method.getName()) ? List.of(typed, plain) : List.of(plain, typed);
  }

  /** The same values as they were written before the cluster had adapters, which gave some arguments another fingerprint. */
  StoredValues withoutAdapters() {
    return new StoredValues(
        bean.raw(),
        serialization.codec().with(() -> Adapters.LEVEL - 1, CallValues::new),
        differences);
  }

  public Object readResult(Method method, byte[] stored) {
    return read(stored, resultType(method), "result", fields -> {});
  }

  /** Reads a result as the return type that it fits best, because a receipt does not name its method. */
  void checkResult(byte[] stored) {
    Optional<DeclaredType> fitting = methods.stream()
        .map(this::resultType)
        .distinct()
        .flatMap(
            type -> differenceCount(stored, type).map(count -> Map.entry(type, count)).stream())
        .min(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
    Object value = read(stored, fitting.orElse(DeclaredType.ANY), "result", fields -> {});
    if (fitting.isEmpty()) {
      String type = value.getClass().getName();
      throw new SerializationException(LedgerLog.LOG.noMethod(type), type, "result");
    }
  }

  /** Empty if a value cannot be bound to a type. */
  private Optional<Integer> differenceCount(byte[] stored, DeclaredType type) {
    try {
      TreeBinder binder = new TreeBinder(schema, serialization, false);
      var _ = binder.bind(StateDocument.read(stored).root(), ROOT, List.of(type));
      return Optional.of(binder.guessedClasses().size()
          + binder.unknownFields().size()
          + binder.missingFields().size());
    } catch (IOException | MismatchException otherType) {
      return Optional.empty();
    }
  }

  private DeclaredType resultType(Method method) {
    DeclaredType type = bean.typeIn(method, method.getGenericReturnType());
    return AsyncTypes.isAsync(type.raw()) ? type.argument(0) : type;
  }

  public Object readValue(byte[] stored) {
    return readValue(stored, fields -> {});
  }

  /** The guard is as in {@link Codec#decode(byte[], int, int, String, Consumer)}. */
  public Object readValue(byte[] stored, Consumer<List<String>> guard) {
    return read(stored, DeclaredType.ANY, "value", guard);
  }

  public Object readEvent(byte[] stored) {
    return readEvent(stored, fields -> {});
  }

  /** The guard is as in {@link Codec#decode(byte[], int, int, String, Consumer)}. */
  public Object readEvent(byte[] stored, Consumer<List<String>> guard) {
    return read(stored, DeclaredType.ANY, "event", guard);
  }

  /** Reads a message for a {@code @Receive} method of the bean. */
  public Object readMessage(byte[] stored) {
    return readMessage(stored, receivers);
  }

  /**
   * Reads a message for one of some methods of the bean. The name of its class decides, never its structure, or a removed message could
   * reach another handler.
   *
   * @throws IllegalArgumentException if no method accepts it
   */
  public Object readMessage(byte[] stored, Receivers handlers) {
    return readMessage(stored, handlers, fields -> {});
  }

  /** The guard is as in {@link Codec#decode(byte[], int, int, String, Consumer)}. */
  public Object readMessage(byte[] stored, Receivers handlers, Consumer<List<String>> guard) {
    Object message = read(stored, DeclaredType.ANY, "message", guard);
    Method handler = handlers.find(message);
    DeclaredType declared = bean.typeIn(handler, handler.getGenericParameterTypes()[0]);
    return declared.arguments().isEmpty() ? message : read(stored, declared, "message", guard);
  }

  private Object read(byte[] stored, DeclaredType type, String what, Consumer<List<String>> guard) {
    try {
      StateDocument document = StateDocument.read(stored);
      TreeNode object = objectIn(document.root());
      Name written = object == null ? null : object.shape().type();
      TreeBinder binder = TreeBinder.withOwnPlans(schema, serialization);
      Object value =
          requireNonNull(binder.bind(document.root(), ROOT, List.of(type)).get(0));
      if (object != null && written != null && !type.raw().getName().equals(object.type())) {
        // The binder has given the node the name of the class that it chose.
        checkClass(written, object.shape().type(), document.sections().containsKey(UNIQUE), what);
      }
      checkFields(binder, value.getClass().getName(), what, guard);

      binder.guessedClasses().forEach(differences::guessedClass);
      return value;
    } catch (IOException | MismatchException unreadable) {
      throw new SerializationException(
          LedgerLog.LOG.unreadableValue(what, String.valueOf(unreadable.getMessage())),
          type.toString(),
          what);
    }
  }

  /** A class counts as moved only if its simple name was unambiguous and its former place is empty. */
  private void checkClass(Name written, Name chosen, boolean unique, String what) {
    boolean moved = unique && simpleName(written.current()).equals(simpleName(chosen.current()));
    if (!ClassNames.isDeclared(written, chosen)
        && !(moved && serialization.load(written.current()).isEmpty())) {
      throw new SerializationException(
          LedgerLog.LOG.otherClass(what, written.current(), chosen.current()),
          written.current(),
          what);
    }
  }

  /**
   * A field may be added or removed. Both at once cannot be distinguished from a rename, which would put a default in place of the value.
   */
  private void checkFields(
      TreeBinder binder, String type, String what, Consumer<List<String>> guard) {
    Collection<String> unknown = binder.unknownFields().values();
    if (binder.hasReplacedFields()) {
      throw new SerializationException(
          LedgerLog.LOG.renamedField(what, type, unknown, binder.missingFields().values()),
          type,
          what);
    }
    if (!binder.droppedFields().isEmpty()) {
      guard.accept(binder.droppedFields());
    }
    unknown.forEach(
        path -> differences.unknownField(type + " " + path.replaceAll("\\[\\d+]", "[]")));
  }

  private record LoggedDifferences(String bean, Set<String> logged) implements Differences {
    @Override
    public void unknownField(String field) {
      if (logged.add(field)) {
        LedgerLog.LOG.unknownField(bean, field);
      }
    }
  }
}
