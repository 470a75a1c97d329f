package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.RecordCheck;
import io.supervised.engine.codec.References;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.mapping.Binding.Slot;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.tree.AdaptedShapes;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the objects of this release from one tree, guided by the declared types. It links each node to its object and marks unknown
 * fields, so that they can be carried along. Throws {@link MismatchException} for whatever does not fit.
 */
public final class TreeBinder {
  static final String CHILD = References.Reference.class.getName();

  /** The type of an object that an operator or a migration has given as a map. */
  private static final String UNNAMED = "object";

  private final BeanSchema schema;
  private final StateSerialization serialization;
  private final boolean edited;
  private final ContainerBinder containers;
  private final Map<PlanKey, Plan> plans;
  private final Map<TreeNode, @Nullable Object> shared = new HashMap<>();
  private final FrameBinder frames;
  private final AdapterChoice adapters;
  private final Map<String, String> unknown = new TreeMap<>();
  private final Map<String, String> missing = new TreeMap<>();

  private final Map<String, String> guessed = new TreeMap<>();
  private int openForms;
  private @Nullable Cycles cycles;
  private @Nullable Map<List<Object>, Object> equalValues;

  record PlanKey(Shape stored, DeclaredType declared) {}

  /**
   * How the nodes of one shape become objects.
   *
   * @param guessed whether the class was matched without its name or {@code @FormerNames}
   * @param needsDefaults whether the constructor must supply new fields or changed initial collections
   */
  record Plan(
      ClassModel model,
      FieldMatch match,
      List<DeclaredType> types,
      boolean guessed,
      boolean needsDefaults) {}

  /** With {@code edited}, the tree comes from JSON or a migration: text may stand for any value, and a map for an object. */
  public TreeBinder(BeanSchema schema, StateSerialization serialization, boolean edited) {
    this(schema, serialization, edited, new HashMap<>());
  }

  /** With plans that several binders of one schema and allow-list share. */
  TreeBinder(
      BeanSchema schema,
      StateSerialization serialization,
      boolean edited,
      Map<PlanKey, Plan> plans) {
    this.schema = schema;
    this.serialization = serialization;
    this.edited = edited;
    this.plans = plans;
    this.containers = new ContainerBinder(this, serialization);
    this.adapters = new AdapterChoice(serialization);
    this.frames = new FrameBinder(schema, serialization, edited);
  }

  /** Makes equal strings and other immutable values one object, as they may have been before they were stored. */
  public void shareEqualValues() {
    equalValues = new HashMap<>();
  }

  /** Returns the values of those fields of {@code local} that the tree has, by index. */
  public Map<Integer, @Nullable Object> bind(TreeNode root, Shape local, List<DeclaredType> types) {
    return bind(root, local, types, field -> null);
  }

  /**
   * The same for an instance whose fields have initial collections.
   *
   * @param initial the value of a field of the new instance, by index
   */
  public Map<Integer, @Nullable Object> bind(
      TreeNode root, Shape local, List<DeclaredType> types, IntFunction<@Nullable Object> initial) {
    cycles = new Cycles(root);
    Map<Integer, @Nullable Object> values = new TreeMap<>();
    FieldMatch match = new FieldMatch(root.shape(), local, types.size());
    complete(
        new FieldsBinding(
            root,
            new Slot(root, DeclaredType.ANY, new FieldPath(null, local), null),
            null,
            local,
            match,
            types) {
          @Override
          @Nullable
          Object initial(int field) {
            return initial.apply(field);
          }

          @Override
          void set(int field, @Nullable Object value) {
            values.put(field, value);
          }

          @Override
          Object result() {
            return values;
          }
        });
    root.source(null);
    containers.finish();
    return values;
  }

  /** Returns the values of all fields of a root, with the classes that its writer used. */
  public Map<Integer, @Nullable Object> bindAsWritten(TreeNode root) {
    return bind(root, root.shape(), Collections.nCopies(root.values().length, DeclaredType.ANY));
  }

  /** For each stored class that was matched by its simple name or its fields alone, the class of this release. */
  public Map<String, String> guessedClasses() {
    return guessed;
  }

  /** Logs each guessed class once for the bean. */
  public void logGuessedClasses() {
    String bean = schema.bean().getName();
    guessed.forEach((stored, local) -> {
      if (schema.isFirst(stored)) {
        EvolutionLog.LOG.guessedClass(bean, stored, local);
      }
    });
  }

  /** For the name of each stored field that this release lacks, the first path at which it occurs. */
  public Map<String, String> unknownFields() {
    return unknown;
  }

  /** The same for the fields of this release that have no stored value. */
  public Map<String, String> missingFields() {
    return missing;
  }

  /** Whether the value that is being bound is part of the form of an adapted value. */
  boolean isInsideForm() {
    return openForms > 0;
  }

  boolean leadsToCycle(@Nullable Object stored) {
    return cycles != null && cycles.leadsToCycle(stored);
  }

  @Nullable
  Object value(@Nullable Object stored, DeclaredType type, FieldPath path) {
    Object value = begin(new Slot(stored, type, path, null));
    return value instanceof Binding binding ? complete(binding) : value;
  }

  /** Binds all that an object reaches, depth first. */
  private @Nullable Object complete(Binding first) {
    Deque<Binding> parents = new ArrayDeque<>();
    Binding current = first;
    try {
      while (true) {
        Slot slot = current.next();
        Object value = slot == null ? finish(current) : begin(slot);
        if (value instanceof Binding nested) {
          parents.push(current);
          current = nested;
          continue;
        } else if (slot == null) {
          if (parents.isEmpty()) {
            return value;
          }
          current = parents.pop();
        }
        current.accept(value);
      }
    } catch (ReflectiveOperationException | RuntimeException | LinkageError failed) {
      throw explain(failed, current.node, current.declared, current.position);
    }
  }

  /** Returns the value of a slot, or the {@link Binding} that will create it. */
  private @Nullable Object begin(Slot slot) {
    Object stored = slot.stored();
    DeclaredType type = slot.type();
    try {
      WrapperType wrapper = WrapperType.forClass(type.raw());
      if (wrapper != null
          && (stored != null || edited)
          && !(stored instanceof TreeNode node
              && ((node.kind() == NodeKind.WRAPPER && !AdaptedShapes.isAdapted(node))
                  || node.kind() == NodeKind.SERIALIZED))) {
        return new WrapperBinding(new TreeNode(wrapper.shape(), stored), slot, wrapper);
      }
      Adapter adapter = stored == null ? null : adapters.forPlain(stored, type.raw());
      if (adapter != null) {
        return new AdapterBinding(new TreeNode(adapter.shape(), stored), slot, adapter);
      }
      Object value =
          stored instanceof TreeNode node ? once(node, slot) : leaf(stored, type, slot.path());
      return value instanceof Binding
          ? value
          : checked(canonical(value), stored, type, slot.path());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError failed) {
      throw explain(failed, stored, type, slot.path());
    }
  }

  private @Nullable Object canonical(@Nullable Object value) {
    if (equalValues == null || value == null) {
      return value;
    }
    // By text, because equals ignores the case in a URI.
    return ValueType.isImmutable(value) && !(value instanceof Enum)
        ? equalValues.computeIfAbsent(List.of(value.getClass(), value.toString()), first -> value)
        : value;
  }

  private @Nullable Object finish(Binding binding) throws ReflectiveOperationException {
    Object value = binding.finish();
    created(binding.node, value);
    return checked(value, binding.node, binding.declared, binding.position);
  }

  private static @Nullable Object checked(
      @Nullable Object value, @Nullable Object stored, DeclaredType type, FieldPath path) {
    if (value == null ? type.raw().isPrimitive() : !type.boxed().isInstance(value)) {
      throw mismatch(stored, type, path);
    }
    return value;
  }

  private static MismatchException explain(
      Throwable failed, @Nullable Object stored, DeclaredType type, FieldPath path) {
    if (failed instanceof MismatchException explained) {
      return explained;
    } else if (failed instanceof RecordCheck.ChangedComponentException changed) {
      return MismatchException.at(
              path,
              "holds a record that would be restored with another value (" + changed.getMessage()
                  + ")")
          .after(changed);
    }
    Throwable cause =
        failed instanceof InvocationTargetException thrown ? thrown.getTargetException() : failed;
    return MismatchException.at(
            path,
            describe(stored),
            type + ", whose creation threw " + cause.getClass().getName())
        .after(cause);
  }

  private @Nullable Object leaf(@Nullable Object value, DeclaredType type, FieldPath path) {
    if (edited
        && type.raw() == String.class
        && StoredScalars.scalar(value) instanceof String text) {
      return text;
    }
    if (edited && value instanceof String name && type.raw().isEnum()) {
      return constant(
          new TreeNode(Shape.of(NodeKind.ENUM, type.raw().getName(), name)), type, path);
    }
    Object converted = value == null ? null : Conversions.convert(value, type.boxed(), edited);
    return converted == null ? value : converted;
  }

  private @Nullable Object once(TreeNode node, Slot slot) throws ReflectiveOperationException {
    DeclaredType type = slot.type();
    FieldPath path = slot.path();
    if (node.isShared()) {
      if (shared.containsKey(node)) {
        return Optional.ofNullable(shared.get(node))
            .orElseThrow(() -> MismatchException.at(path, "a cycle", "the immutable " + type));
      }
      shared.put(node, null);
    }
    Object object = switch (node.kind()) {
      case OBJECT -> object(node, slot);
      case ENUM -> constant(node, type, path);
      case VALUE -> leaf(ValueType.read(node), type, path);
      case LIST -> containers.begin(node, slot);
      case MAP ->
        edited && !JdkTypes.isJdkClass(type.raw()) && KotlinTypes.shape(node.type()) == null
            ? object(asObject(node), slot)
            : containers.begin(node, slot);
      case WRAPPER -> wrapped(node, slot);
      case SERIALIZED -> leaf(deserialize(node, type, path), type, path);
    };
    if (!(object instanceof Binding)) {
      created(node, object);
    }
    return object;
  }

  /** Makes an object available to the cycles in its content. */
  void created(TreeNode node, @Nullable Object object) {
    node.source(object);
    if (node.isShared()) {
      shared.put(node, object);
    }
  }

  private static TreeNode asObject(TreeNode map) {
    List<@Nullable Object> entries = map.elements();
    String[] names = IntStream.range(0, entries.size() / 2)
        .mapToObj(at -> (String) entries.get(2 * at))
        .toArray(String[]::new);
    map.set(
        Shape.of(NodeKind.OBJECT, UNNAMED, names),
        IntStream.range(0, names.length).mapToObj(at -> entries.get(2 * at + 1)).toArray(),
        0);
    return map;
  }

  private Plan plan(TreeNode node, DeclaredType type, FieldPath path) {
    PlanKey key = new PlanKey(node.shape(), type);
    Plan plan = plans.get(key);
    if (plan == null) {
      ClassModel model = node.type().equals(CHILD)
          ? schema.model(References.Reference.class)
          : new ClassResolver(schema, serialization)
              .resolve(node.shape(), type.raw())
              .orElseThrow(() -> MismatchException.at(
                  path, describe(node), type + " and has no allowed class that matches"));
      FieldMatch match = new FieldMatch(node.shape(), model.shape(), model.serialFields());
      plan = new Plan(
          model,
          match,
          model.fields().stream().map(type.asSubtype(model.type())::typeOf).toList(),
          !node.type().equals(UNNAMED) && ClassResolver.isGuess(node.shape(), model),
          !match.missing().isEmpty()
              || IntStream.range(0, node.shape().fields().size())
                  .anyMatch(at -> match.target(at) >= 0
                      && initialDiffers(node.shape(), at, model.shape(), match.target(at))));
      plans.put(key, plan);
    }
    if (plan.guessed()) {
      guessed.put(node.type(), plan.model().type().getName());
    }
    return plan;
  }

  private static boolean initialDiffers(Shape stored, int at, Shape local, int target) {
    String initial = local.fields().get(target).initial();
    return initial != null && !initial.equals(stored.fields().get(at).initial());
  }

  private Binding object(TreeNode node, Slot slot) throws ReflectiveOperationException {
    Plan plan = plan(node, node.type().equals(CHILD) ? DeclaredType.ANY : slot.type(), slot.path());
    return plan.model().type().isRecord()
        ? new RecordBinding(node, slot, plan)
        : new ObjectBinding(node, slot, plan);
  }

  private Object child(References.Reference stored, DeclaredType type, FieldPath path) {
    DeclaredType renamed = stored.proxy() ? type : type.argument(0);
    return Stream.of(
            stored,
            new References.Reference(
                stored.child(), renamed.raw().getName(), stored.proxy(), stored.within()))
        .flatMap(reference -> Stream.ofNullable(serialization.references().resolve(reference)))
        .findFirst()
        .orElseThrow(
            () -> MismatchException.at(path, "a reference to a " + stored.type(), type.toString()));
  }

  private Object constant(TreeNode node, DeclaredType type, FieldPath path) {
    Name stored = node.shape().fields().get(0);
    if (edited && type.raw() == String.class) {
      return stored.current();
    }
    ClassModel model = plan(node, type, path).model();
    Set<Map.Entry<Object, Shape>> constants = model.constants().entrySet();
    Map.Entry<Object, Shape> found = constants.stream()
        .filter(each -> each.getValue().indexOf(stored.current()) == 0)
        .findFirst()
        .or(() -> constants.stream()
            .filter(each -> each.getValue().fields().get(0).matches(stored))
            .findFirst())
        .orElseThrow(() -> MismatchException.at(
            path, describe(node), "a constant of " + model.type().getName()));
    node.set(found.getValue(), node.values(), 0);
    return found.getKey();
  }

  private Binding wrapped(TreeNode node, Slot slot) {
    if (AdaptedShapes.isAdapted(node)) {
      Adapter adapter = adapters.forWrapper(node, slot.type(), slot.path());
      return adapter == null
          ? new WrapperBinding(node, slot, null)
          : new AdapterBinding(node, slot, adapter);
    }
    WrapperType stored = WrapperType.named(node.type());
    Class<?> declared = slot.type().raw();
    return new WrapperBinding(
        node,
        slot,
        declared.isAssignableFrom(stored.type()) ? stored : WrapperType.forClass(declared));
  }

  public @Nullable Object deserialize(TreeNode node, DeclaredType type, FieldPath path) {
    return frames.value(node, type, path);
  }

  /** Binds the fields of an object or a root, and notes those that either side lacks. */
  private abstract class FieldsBinding extends Binding {
    private final @Nullable FieldPath parent;
    private final FieldPath path;
    private final Shape local;
    private final FieldMatch match;
    private final List<DeclaredType> types;

    /** Passes over the fields twice: a set in a cycle may need the other fields for the hash code of this object. */
    private int step = -1;

    FieldsBinding(
        TreeNode node,
        Slot slot,
        @Nullable FieldPath parent,
        Shape local,
        FieldMatch match,
        List<DeclaredType> types) {
      super(node, slot.type(), slot.path());
      this.parent = parent;
      this.path = new FieldPath(parent, node.shape());
      this.local = local;
      this.match = match;
      this.types = types;
    }

    /** The value of a field in a new object. */
    abstract @Nullable Object initial(int field);

    abstract void set(int field, @Nullable Object value) throws IllegalAccessException;

    abstract Object result() throws ReflectiveOperationException;

    @Override
    @Nullable
    Slot next() {
      int count = node.values().length;
      while (++step < 2 * count) {
        int at = step % count;
        Object stored = node.values()[at];
        Name name = node.shape().fields().get(at);
        int target = match.target(at);
        FieldPath field = path.at(at);
        if (target < 0) {
          unknown.computeIfAbsent(name.current(), first -> field.toString());
        } else if (leadsToCycle(stored) == (step >= count)) {
          Object initial = initialDiffers(node.shape(), at, local, target) ? initial(target) : null;
          return new Slot(
              stored,
              types.get(target),
              field,
              initial == null ? null : new Initial(initial, name.initial()));
        }
      }
      return null;
    }

    @Override
    void accept(@Nullable Object value) throws IllegalAccessException {
      set(match.target(step % node.values().length), value);
    }

    @Override
    Object finish() throws ReflectiveOperationException {
      for (String field : match.missing()) {
        missing.computeIfAbsent(field, name -> parent == null ? name : parent + "." + name);
      }
      match.normalize(node);
      return result();
    }
  }

  private final class ObjectBinding extends FieldsBinding {
    private final ClassModel model;
    private final Object object;

    ObjectBinding(TreeNode node, Slot slot, Plan plan) throws ReflectiveOperationException {
      super(node, slot, slot.path(), plan.model().shape(), plan.match(), plan.types());
      model = plan.model();
      object = model.allocate(plan.needsDefaults());
      created(node, object);
    }

    @Override
    @Nullable
    Object initial(int field) {
      return model.get(field, object);
    }

    @Override
    void set(int field, @Nullable Object value) throws IllegalAccessException {
      model.fields().get(field).set(object, value);
    }

    @Override
    Object result() {
      return object;
    }
  }

  private final class RecordBinding extends FieldsBinding {
    private final ClassModel model;
    private final Map<Integer, @Nullable Object> components = new HashMap<>();

    RecordBinding(TreeNode node, Slot slot, Plan plan) {
      super(node, slot, slot.path(), plan.model().shape(), plan.match(), plan.types());
      model = plan.model();
    }

    @Override
    @Nullable
    Object initial(int field) {
      return null;
    }

    @Override
    void set(int field, @Nullable Object value) {
      components.put(field, value);
    }

    @Override
    Object result() throws ReflectiveOperationException {
      Object record = model.construct(components, edited);
      return record instanceof References.Reference reference
          ? child(reference, declared, position)
          : record;
    }
  }

  /** Binds the one value of a node, and wraps it unless {@code wrapper} is null. */
  private static final class WrapperBinding extends Binding {
    private final @Nullable WrapperType wrapper;
    private boolean bound;
    private @Nullable Object content;

    WrapperBinding(TreeNode node, Slot slot, @Nullable WrapperType wrapper) {
      super(node, slot.type(), slot.path());
      this.wrapper = wrapper;
    }

    @Override
    @Nullable
    Slot next() {
      return bound
          ? null
          : new Slot(
              node.values()[0],
              wrapper == null ? declared : wrapper.content(declared),
              position,
              null);
    }

    @Override
    void accept(@Nullable Object value) {
      bound = true;
      content = value;
    }

    @Override
    @Nullable
    Object finish() {
      return wrapper == null ? content : wrapper.around(content);
    }
  }

  /** Binds the form of an adapted value, and creates the value from it. */
  private final class AdapterBinding extends Binding {
    private final Adapter adapter;
    private boolean bound;
    private @Nullable Object form;

    AdapterBinding(TreeNode node, Slot slot, Adapter adapter) {
      super(node, slot.type(), slot.path());
      if (!serialization.allows(adapter)) {
        throw MismatchException.at(
            position, "holds " + adapter.type().getName() + ", which is not allowed");
      }
      this.adapter = adapter;
      openForms++;
    }

    @Override
    @Nullable
    Slot next() {
      return bound ? null : new Slot(node.values()[0], declared.formOf(adapter), position, null);
    }

    @Override
    void accept(@Nullable Object value) {
      bound = true;
      form = value;
    }

    @Override
    @Nullable
    Object finish() {
      openForms--;
      Object value = adapter.fromForm().apply(form);
      if ((value instanceof Set || value instanceof Map) && leadsToCycle(node.values()[0])) {
        containers.checkHashesLater(value, node, position.fixed());
      }
      // An interface may now be declared for the form.
      return declared.raw().isInstance(value) || !declared.raw().isInstance(form) ? value : form;
    }
  }

  static MismatchException mismatch(@Nullable Object stored, DeclaredType type, FieldPath path) {
    return MismatchException.at(path, describe(stored), Conversions.withForm(type));
  }

  private static String describe(@Nullable Object stored) {
    if (stored instanceof TreeNode node) {
      return node.kind() == NodeKind.ENUM
          ? node.type() + "." + node.shape().fields().get(0).current()
          : node.type();
    }
    return stored == null
        ? "null"
        : MethodType.methodType(stored.getClass()).unwrap().returnType().getTypeName();
  }
}
