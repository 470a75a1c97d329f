package io.supervised.engine.codec.json;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.mapping.StoredScalars;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Lists the differences between two trees for an operator, without the content of secret fields. */
public final class TreeChanges {
  private static final int MAX_TEXT = 200;
  private static final Object ABSENT = new Object();

  /** Receives each difference. A text is empty if the value was added or removed. */
  public interface Listener {
    void changed(String path, String from, String to);
  }

  /** Inside a secret, {@code path} stays that of the secret field. */
  private record Pair(
      String path,
      boolean secret,
      @Nullable Object from,
      @Nullable Object to) {
    Pair inner(String step, @Nullable Object from, @Nullable Object to) {
      return new Pair(secret ? path : shorten(path + step), secret, from, to);
    }
  }

  private final Set<String> secretNames;
  private final Listener listener;
  private final Queue<Pair> pending = new ArrayDeque<>();
  private final Set<List<TreeNode>> visited = new HashSet<>();
  private final Set<String> changedSecrets = new HashSet<>();

  private TreeChanges(Set<String> secretNames, Listener listener) {
    this.secretNames = secretNames;
    this.listener = listener;
  }

  /** Reports outer values first, and a change in a shared object once. */
  public static void compare(
      TreeNode before, TreeNode after, Set<String> secretNames, Listener listener) {
    TreeChanges changes = new TreeChanges(secretNames, listener);
    changes.fields(new Pair("", false, before, after), before, after);
    while (!changes.pending.isEmpty()) {
      changes.compare(changes.pending.remove());
    }
  }

  private void add(Pair pair) {
    if (!Objects.equals(pair.from(), pair.to())) {
      pending.add(pair);
    }
  }

  private void compare(Pair pair) {
    if (!(pair.from() instanceof TreeNode from && pair.to() instanceof TreeNode to)
        || from.kind() != to.kind()) {
      report(pair);
    } else if (!(from.isShared() || to.isShared()) || visited.add(List.of(from, to))) {
      boolean sameClass = from.shape().type().matches(to.shape().type());
      boolean sameValue = switch (from.kind()) {
        case ENUM -> from.shape().fields().get(0).matches(to.shape().fields().get(0));
        case VALUE -> Arrays.deepEquals(from.values(), to.values());
        case SERIALIZED -> Arrays.deepEquals(frame(from), frame(to));
        default -> true;
      };
      if (!sameClass || !sameValue) {
        report(pair);
      }
      if (from.kind() == NodeKind.WRAPPER) {
        add(pair.inner("", from.values()[0], to.values()[0]));
      } else if (from.kind() == NodeKind.OBJECT) {
        fields(pair, from, to);
      } else if (from.kind() == NodeKind.LIST || from.kind() == NodeKind.MAP) {
        parameters(pair, from, to);
        elements(pair, from, to);
      }
    }
  }

  private static @Nullable Object[] frame(TreeNode serialized) {
    return ((TreeNode) requireNonNull(serialized.values()[0])).values();
  }

  private void fields(Pair pair, TreeNode from, TreeNode to) {
    List<Name> names = from.shape().fields();
    boolean[] kept = new boolean[names.size()];
    for (int at = 0; at < to.values().length; at++) {
      Name name = to.shape().fields().get(at);
      int old = from.shape().indexOf(name.current());
      for (int other = 0; old < 0 && other < names.size(); other++) {
        old = names.get(other).matches(name) ? other : -1;
      }
      boolean secret = isSecret(name) || (old >= 0 && isSecret(names.get(old)));
      field(pair, name, secret, old < 0 ? ABSENT : from.values()[old], to.values()[at]);
      if (old >= 0) {
        kept[old] = true;
      }
    }
    IntStream.range(0, kept.length)
        .filter(at -> !kept[at])
        .forEach(
            at -> field(pair, names.get(at), isSecret(names.get(at)), from.values()[at], ABSENT));
  }

  private void field(
      Pair owner, Name name, boolean secret, @Nullable Object from, @Nullable Object to) {
    Pair field = owner.inner((owner.path().isEmpty() ? "" : ".") + name.current(), from, to);
    add(new Pair(field.path(), secret || owner.secret(), from, to));
  }

  private boolean isSecret(Name field) {
    return JsonWriter.isSecret(field, secretNames);
  }

  private void parameters(Pair pair, TreeNode from, TreeNode to) {
    for (Name name : from.shape().fields()) {
      Object old = from.field(name.current());
      Object now = to.field(name.current());
      if (!(isUnset(old) && isUnset(now))) {
        add(pair.inner(".@" + name.current(), old, now));
      }
    }
  }

  private static boolean isUnset(@Nullable Object parameter) {
    return parameter == null || parameter.equals(false);
  }

  private void elements(Pair pair, TreeNode from, TreeNode to) {
    int[] partners = ElementMatcher.of(from, to);
    int width = ElementMatcher.width(from);
    boolean[] kept = new boolean[from.elements().size() / width];
    int last = -1;
    boolean moved = false;
    for (int at = 0; at < partners.length; at++) {
      int old = partners[at];
      Object value = to.elements().get(at * width + width - 1);
      Object oldValue = old < 0 ? ABSENT : from.elements().get(old * width + width - 1);
      add(pair.inner(step(to, at), oldValue, value));
      if (old >= 0) {
        if (width == 2) {
          add(pair.inner(
              step(to, at) + ".key", from.elements().get(2 * old), to.elements().get(2 * at)));
        }
        kept[old] = true;
        moved |= old < last;
        last = old;
      }
    }
    for (int old = 0; old < kept.length; old++) {
      if (!kept[old]) {
        add(pair.inner(step(from, old), from.elements().get(old * width + width - 1), ABSENT));
      }
    }
    if (moved && JsonWriter.hasOwnOrder(to)) {
      report(pair, "previous order", "other order");
    }
  }

  private static String step(TreeNode container, int index) {
    String key = container.kind() == NodeKind.MAP
            && !StateDocument.isNestedIn(container.elements().get(2 * index))
        ? JsonWriter.keyText(container.elements().get(2 * index))
        : null;
    return "[" + (key == null ? String.valueOf(index) : key) + "]";
  }

  private void report(Pair pair) {
    boolean otherClass = !className(pair.from()).equals(className(pair.to()))
        && pair.from() != ABSENT
        && pair.to() != ABSENT;
    report(pair, describe(pair.from(), otherClass), describe(pair.to(), otherClass));
  }

  private void report(Pair pair, String from, String to) {
    if (!pair.secret()) {
      listener.changed(pair.path(), from, to);
    } else if (changedSecrets.add(pair.path())) {
      listener.changed(pair.path(), "<secret>", "<secret>");
    }
  }

  private static String className(@Nullable Object value) {
    return value == null ? "null" : JsonScalars.className(value);
  }

  private static String describe(@Nullable Object value, boolean withClass) {
    Object scalar =
        value == ABSENT || StateDocument.isNestedIn(value) ? null : StoredScalars.scalar(value);
    if (scalar == null) {
      return value == ABSENT ? "" : className(value);
    }
    String text = shorten(scalar instanceof String ? "\"" + scalar + "\"" : scalar.toString());
    return withClass ? text + " (" + className(value) + ")" : text;
  }

  private static String shorten(String text) {
    return text.length() <= MAX_TEXT
        ? text
        : text.substring(0, MAX_TEXT / 2) + "..."
            + text.substring(text.length() - MAX_TEXT / 2 + 3);
  }
}
