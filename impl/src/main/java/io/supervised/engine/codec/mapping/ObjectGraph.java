package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.reflect.CollectionViews;
import io.supervised.engine.codec.tree.Fingerprints;
import io.supervised.engine.codec.tree.TreeNode;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** Tracks object identity while a tree is built, and decides whether the tree can reproduce all references. */
final class ObjectGraph {
  private final IdentityHashMap<Object, TreeNode> nodes = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Object> serializedIn = new IdentityHashMap<>(2);
  private final List<TreeNode> unsorted = new ArrayList<>();
  private boolean hasShared;
  private final IdentityHashMap<Object, FieldPath> views = new IdentityHashMap<>(2);
  private final IdentityHashMap<Object, FieldPath> serializedAt = new IdentityHashMap<>(2);
  private final List<Object> copiesOfViews = new ArrayList<>(0);
  private @Nullable Object sharedByTwoForms;

  TreeNode add(Object object, TreeNode node) {
    nodes.put(object, node);
    node.source(object);
    return node;
  }

  @Nullable
  TreeNode nodeOf(Object object) {
    TreeNode node = nodes.get(object);
    hasShared |= node != null;
    return node == null ? null : node.share();
  }

  /** In a cycle, the elements are incomplete until the whole tree is built. */
  void sortLater(TreeNode hashed) {
    unsorted.add(hashed);
  }

  /** Records an object that is stored as a copy, although it may show another collection. */
  void view(Object view, FieldPath path) {
    views.put(view, path.fixed());
  }

  /** Records the collection that stands for a view in the tree. */
  void copy(Object ofView) {
    copiesOfViews.add(ofView);
  }

  /** Records that an object is part of the serial form of {@code owner}. */
  @SuppressWarnings("ReferenceEquality")
  void serialized(Object inner, Object owner, FieldPath path) {
    if (CollectionViews.isView(inner)) {
      view(inner, path);
    }
    // Calendars share the tables of their time zone.
    if (inner != owner
        && hasIdentity(inner)
        && !(owner instanceof Calendar || owner instanceof TimeZone)) {
      serializedAt.computeIfAbsent(owner, first -> path.fixed());
      Object other = serializedIn.put(inner, owner);
      if (other != null && other != owner) {
        sharedByTwoForms = inner;
      }
    }
  }

  private static boolean hasIdentity(Object object) {
    ValueType value = ValueType.forClass(object.getClass());
    ContainerType container = ContainerType.of(object);
    return !ValueType.isLeaf(object)
        && (value == null || value.mutable())
        && (container == null || container.freeze() == null)
        && !(object instanceof Enum
            || object instanceof Record
            || object instanceof Comparator
            || object instanceof Optional);
  }

  /** Completes the tree, and returns its cycles; null if no node is shared. */
  @Nullable
  Cycles finish(TreeNode root) {
    unsorted.forEach(Fingerprints::sort);
    return hasShared ? new Cycles(root) : null;
  }

  /** Throws a {@link SerializationException} for a view whose collection is in the tree too. */
  void refuseLiveViews() {
    if (views.isEmpty()) {
      return;
    }
    Set<Object> stored = Collections.newSetFromMap(new IdentityHashMap<>());
    stored.addAll(nodes.keySet());
    stored.addAll(serializedIn.keySet());
    copiesOfViews.forEach(stored::remove);
    LiveViews live = new LiveViews(stored);
    views.forEach((view, path) -> {
      if (live.isLive(view)) {
        throw EvolutionLog.LOG.liveView(view.getClass().getName(), path.toString());
      }
    });
  }

  /** Describes a mutable object that is both inside and outside a serial form, and would be restored twice; null if there is none. */
  @SuppressWarnings("ReferenceEquality")
  @Nullable
  String sharedWithSerialForm() {
    for (Object inner : serializedIn.keySet()) {
      if (inner == sharedByTwoForms || nodes.containsKey(inner)) {
        Object owner = requireNonNull(serializedIn.get(inner));
        return "the " + owner.getClass().getName() + " at '" + serializedAt.get(owner)
            + "' has its own serial form and shares a " + inner.getClass().getTypeName()
            + " with the rest";
      }
    }
    return null;
  }
}
