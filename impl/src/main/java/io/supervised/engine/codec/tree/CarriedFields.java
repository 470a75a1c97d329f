package io.supervised.engine.codec.tree;

import io.supervised.engine.codec.reflect.WeakIdentityMap;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the fields that this release lacks with each object that a node has read, and adds them when the
 * application passes that object on while another release is a member. Thread-safe.
 */
public final class CarriedFields {
  /** The {@link Name#initial} of a field that its writer lacks too, so that no reader needs to have it. */
  public static final String MARK = "carried";

  private final WeakIdentityMap<TreeNode> parts = new WeakIdentityMap<>();
  private volatile BooleanSupplier duringRollout = () -> false;
  private volatile Consumer<String> losses = type -> {};

  /** {@code losses} gets the class of a Java-serialized object that is passed on without a field, and may throw. */
  public void enable(BooleanSupplier duringRollout, Consumer<String> losses) {
    this.losses = losses;
    this.duringRollout = duringRollout;
  }

  /** Whether a tree may have an object whose fields are to be added. */
  public boolean isActive() {
    return !parts.isEmpty() && duringRollout.getAsBoolean();
  }

  /** Remembers the unknown values of a bound tree, as copies that retain none of its objects. */
  public void remember(TreeNode root) {
    Map<TreeNode, TreeNode> copies = new HashMap<>();
    for (TreeNode node : root.reachable(false)) {
      Object object = node.source();
      if (object != null && node.hasUnknown()) {
        TreeNode part = UnknownValues.unknownPart(node);
        UnknownValues.relink(part, old -> null, copies);
        parts.put(object, part);
      }
    }
    copies.forEach((old, copy) -> {
      if (old.source() != null) { // an unknown value refers to a known object
        copy.share().source(new WeakReference<>(old.source()));
      }
    });
  }

  /** Remembers that Java serialization has dropped a field within the object of a node. */
  public void rememberLoss(Object object, TreeNode serialized) {
    parts.put(object, new TreeNode(serialized.shape()));
  }

  /** Adds the fields to the tree of a call, message or stored result, and returns it. */
  public TreeNode addTo(TreeNode root) {
    if (isActive()) {
      add(root, Set.of(), MARK);
    }
    return root;
  }

  /** Adds the fields to the objects that are new in a state, which retains them from then on. */
  public void addToState(TreeNode root, @Nullable UnknownValues retained) {
    add(root, retained == null ? Set.of() : retained.objects(), null);
  }

  private void add(TreeNode root, Set<Object> excluded, @Nullable String mark) {
    List<TreeNode> nodes = root.reachable(false);
    IdentityHashMap<@Nullable Object, TreeNode> byObject = new IdentityHashMap<>();
    nodes.forEach(node -> byObject.put(node.source(), node));
    byObject.remove(null);
    Map<TreeNode, TreeNode> copies = new HashMap<>();
    for (TreeNode node : nodes) {
      Object object = node.source();
      TreeNode part = object == null ? null : parts.get(object);
      if (part == null || excluded.contains(object) || part.kind() != node.kind()) {
        continue;
      }
      if (part.hasUnknown()) {
        UnknownValues.append(part, node, name -> name.withDeclaration(name.owner(), mark));
        UnknownValues.relink(
            node,
            old ->
                old.source() instanceof WeakReference<?> known ? byObject.get(known.get()) : null,
            copies);
      } else if (mark != null) {
        losses.accept(node.type());
      }
    }
  }
}
