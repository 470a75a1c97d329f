package io.supervised.engine.state.mapping;

import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.state.tree.NodeKind;
import io.supervised.engine.state.tree.TreeNode;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the arrays, collections and maps for a {@link TreeBinder}. */
final class ContainerBinder {
  private final TreeBinder binder;
  private final StateSerialization serialization;
  private final List<Runnable> refills = new ArrayList<>();
  private int references;

  ContainerBinder(TreeBinder binder, StateSerialization serialization) {
    this.binder = binder;
    this.serialization = serialization;
  }

  /** The element that is being bound refers to an object that may be incomplete. */
  void expectCycles() {
    references++;
  }

  /** Fills the containers again whose elements may not have had their final hash code or order. */
  void finish() {
    refills.forEach(Runnable::run);
  }

  Object bind(TreeNode node, DeclaredType declared, FieldPath parent) {
    Class<?> array = node.type().startsWith("[")
        ? allowed(node.type()).filter(declared.raw()::isAssignableFrom).orElse(declared.raw())
        : declared.raw();
    if (array.isArray() && node.kind() == NodeKind.LIST) {
      return array(node, array.getComponentType(), declared.argument(0), parent);
    }
    ContainerType type = ContainerType.choose(node.kind(), node.type(), declared.raw());
    if (type == null) {
      throw TreeBinder.mismatch(node, declared, parent);
    }
    // All supported JDK types have the element, or key and value, as their first type arguments.
    DeclaredType key = declared.argument(0);
    DeclaredType value = node.kind() == NodeKind.MAP ? declared.argument(1) : key;
    FieldPath path = new FieldPath(parent, node.shape());
    Object container = type.empty(parameter(node, type, key, path));
    if (type.freeze() == null) {
      binder.created(node, container);
    }
    int referencesBefore = references;
    List<@Nullable Object> elements = new ArrayList<>();
    for (int at = node.shape().fields().size(); at < node.values().length; at++) {
      elements.add(
          binder.value(node.values()[at], elements.size() % 2 == 0 ? key : value, path.at(at)));
    }
    if (references == referencesBefore || type.freeze() != null || container instanceof List) {
      fill(container, elements, node, parent);
    } else {
      fillNowAndLater(container, elements, node, parent.toString());
    }
    return type.freeze() == null ? container : type.freeze().apply(container);
  }

  private static void fill(
      Object container, List<@Nullable Object> elements, TreeNode node, Object path) {
    if (!ContainerType.fill(container, elements)) {
      throw new MismatchException("'" + path + "' holds " + node.type() + " with elements that "
          + container.getClass().getName() + " would drop as duplicates in this release");
    }
  }

  private void fillNowAndLater(
      Object container, List<@Nullable Object> elements, TreeNode node, String path) {
    refills.add(() -> fill(container, elements, node, path));
    try {
      ContainerType.fill(container, elements); // the constructor of a record may copy it
    } catch (RuntimeException incompleteElement) {
      // A lasting failure is thrown by the refill.
    }
  }

  private @Nullable Object parameter(
      TreeNode node, ContainerType type, DeclaredType key, FieldPath path) {
    if (type.shape().fields().isEmpty()) {
      return null;
    }
    String name = type.shape().fields().get(0).current();
    if (name.equals(ContainerType.ENUM_TYPE)) {
      return key.raw().isEnum()
          ? key.raw()
          : allowed(String.valueOf(node.field(name))).orElseThrow();
    }
    return binder.value(node.field(name), DeclaredType.ANY, path);
  }

  private Optional<Class<?>> allowed(String name) {
    return serialization.load(name).filter(serialization::allows);
  }

  private Object array(TreeNode node, Class<?> component, DeclaredType declared, FieldPath parent) {
    DeclaredType element =
        component.isAssignableFrom(declared.raw()) ? declared : DeclaredType.of(component);
    List<@Nullable Object> elements = node.elements();
    Object array = Array.newInstance(component, elements.size());
    binder.created(node, array);
    FieldPath path = new FieldPath(parent, node.shape());
    for (int at = 0; at < elements.size(); at++) {
      Array.set(
          array,
          at,
          binder.value(elements.get(at), element, path.at(node.shape().fields().size() + at)));
    }
    return array;
  }
}
