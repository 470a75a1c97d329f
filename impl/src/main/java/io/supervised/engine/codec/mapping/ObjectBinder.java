package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.References;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.mapping.Binding.Slot;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the objects, records and enum constants for a {@link TreeBinder}, and notes where their classes differ from the stored ones. */
final class ObjectBinder {
  static final String CHILD = References.Reference.class.getName();

  /** The type of an object that an operator or a migration has given as a map. */
  private static final String UNNAMED = "object";

  final Map<String, String> unknown = new TreeMap<>();
  final Map<String, String> missing = new TreeMap<>();
  final Map<String, String> guessed = new TreeMap<>();
  boolean hasUnknownValues;

  /** Whether a field is {@link #missing} that the writer has not declared as removed. */
  boolean hasAddedFields;

  /** Null while no object of a stored value differs. */
  @Nullable
  RenameCheck renames;

  private final TreeBinder binder;
  private final BeanSchema schema;
  private final StateSerialization serialization;
  private final boolean edited;
  private final Map<PlanKey, Plan> plans;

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

  ObjectBinder(
      TreeBinder binder,
      BeanSchema schema,
      StateSerialization serialization,
      boolean edited,
      Map<PlanKey, Plan> plans) {
    this.binder = binder;
    this.schema = schema;
    this.serialization = serialization;
    this.edited = edited;
    this.plans = plans;
  }

  /** A root has no object, so its binding puts the fields into {@code values}, by index. */
  Binding beginRoot(
      TreeNode root,
      Shape local,
      List<DeclaredType> types,
      IntFunction<@Nullable Object> initial,
      Map<Integer, @Nullable Object> values) {
    FieldMatch match = new FieldMatch(root.shape(), local, types.size());
    Slot slot = new Slot(root, DeclaredType.ANY, new FieldPath(null, local), null);
    return new FieldsBinding(root, slot, null, local, match, types) {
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
    };
  }

  /** Turns a map that an operator or a migration has given into the node of an object. */
  static TreeNode asObject(TreeNode map) {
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
                  path,
                  TreeBinder.describe(node),
                  type + " and has no allowed class that matches"));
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

  Binding begin(TreeNode node, Slot slot) throws ReflectiveOperationException {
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

  Object constant(TreeNode node, DeclaredType type, FieldPath path) {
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
            path, TreeBinder.describe(node), "a constant of " + model.type().getName()));
    node.set(found.getValue(), node.values(), 0);
    return found.getKey();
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

    /** The value of a field in a new object; null for a record. */
    @Nullable
    Object initial(int field) {
      return null;
    }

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
          hasUnknownValues = true;
          if (isUnknown(at)) {
            unknown.computeIfAbsent(name.current(), first -> field.toString());
          }
        } else if (binder.leadsToCycle(stored) == (step >= count)) {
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

    private boolean isUnknown(int stored) {
      return match.target(stored) < 0
          && !match.isRemoved(stored)
          && !CarriedFields.MARK.equals(node.shape().fields().get(stored).initial());
    }

    @Override
    void accept(@Nullable Object value) throws IllegalAccessException {
      set(match.target(step % node.values().length), value);
    }

    @Override
    Object finish() throws ReflectiveOperationException {
      for (String field : match.missing()) {
        missing.computeIfAbsent(field, this::pathOf);
      }
      hasAddedFields |= !match.added().isEmpty();
      if (match.differs() && schema.isStored()) {
        compareFields();
      }
      match.normalize(node);
      return result();
    }

    private String pathOf(String field) {
      return parent == null ? field : parent + "." + field;
    }

    private void compareFields() {
      if (renames == null) {
        renames = new RenameCheck(new ClassResolver(schema, serialization));
      }
      List<Name> stored = node.shape().fields();
      String owner = parent == null ? schema.bean().getName() : local.type().current();
      renames.compare(
          IntStream.range(0, stored.size())
              .filter(at -> isUnknown(at) && !node.shape().isRemoved(stored.get(at)))
              .mapToObj(at -> new RenameCheck.Lost(
                  stored.get(at).current(),
                  pathOf(stored.get(at).current()),
                  owner,
                  node.values()[at]))
              .toList(),
          match.added().stream()
              .map(at -> new RenameCheck.Added(
                  local.fields().get(at).current(),
                  pathOf(local.fields().get(at).current()),
                  types.get(at)))
              .toList());
    }
  }

  private final class ObjectBinding extends FieldsBinding {
    private final ClassModel model;
    private final Object object;

    ObjectBinding(TreeNode node, Slot slot, Plan plan) throws ReflectiveOperationException {
      super(node, slot, slot.path(), plan.model().shape(), plan.match(), plan.types());
      model = plan.model();
      object = model.allocate(plan.needsDefaults());
      binder.created(node, object);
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
}
