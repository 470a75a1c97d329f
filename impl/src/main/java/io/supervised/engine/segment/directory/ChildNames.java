package io.supervised.engine.segment.directory;

import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.RegistrarNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of children: those that beans declare, and the segments that names belong to.
 *
 * @param beans all beans of the node
 * @param hash the segment of any text
 * @param placed the names that belong elsewhere
 */
public record ChildNames(
    List<SupervisedBean> beans, ToIntFunction<String> hash, PlacedNames placed) {

  private static final char AT = '@';
  private static final int MAX_NAME_LENGTH = 500;

  /**
   * Validates a child name that a caller has supplied.
   *
   * @throws IllegalArgumentException if no child can have it
   */
  static String checkedName(@Nullable String name) {
    if (name == null
        || name.isEmpty()
        || name.length() > MAX_NAME_LENGTH
        || !hasValidCharacters(name)) {
      throw OperationLog.LOG.invalidName(name, MAX_NAME_LENGTH);
    }
    return name;
  }

  /** Every call checks its name, so this uses no stream. */
  private static boolean hasValidCharacters(String name) {
    for (int at = 0; at < name.length(); ) {
      int character = name.codePointAt(at);
      if ((character < ' ' || character > '~') && isInvalidCharacter(character)) {
        return false;
      }
      at += Character.charCount(character);
    }
    return true;
  }

  /** An unpaired surrogate would turn into another character when it is sent to another node. */
  private static boolean isInvalidCharacter(int character) {
    return Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE;
  }

  /**
   * The children that start automatically, by segment: {@code name}, {@code name-0 … name-(n-1)}, or {@code name@node}.
   */
  public Map<Integer, List<DeclaredChild>> declaredOn(String node) {
    return beans.stream()
        .filter(SupervisedBean::autoStart)
        .flatMap(bean -> declared(bean, node))
        .collect(Collectors.groupingBy(child -> homeOf(child.name())));
  }

  /** The children of {@link #declaredOn} that any node may run, which excludes per-node children. */
  public static List<DeclaredChild> withoutPerNodeChildren(
      Map<Integer, List<DeclaredChild>> declared) {
    return declared.entrySet().stream()
        .filter(segment -> segment.getKey() != HeldSegments.LOCAL)
        .flatMap(segment -> segment.getValue().stream())
        .toList();
  }

  /** Whether a bean has a child of that name which any node may run. */
  boolean declares(String child) {
    return beanDeclaring(child).isPresent();
  }

  Optional<SupervisedBean> beanDeclaring(String child) {
    return beans.stream()
        .filter(bean -> bean.autoStart() && !bean.everyNode())
        .filter(bean -> declares(bean, child))
        .findFirst();
  }

  private static boolean declares(SupervisedBean bean, String child) {
    return bean.instances() == 1
        ? child.equals(bean.name())
        : child.startsWith(bean.name()) && bean.childNames().contains(child);
  }

  private static Stream<DeclaredChild> declared(SupervisedBean bean, String node) {
    StoredSpec spec = ChildSpecConverter.declared(bean);
    if (bean.everyNode()) {
      return Stream.of(new DeclaredChild(bean.name() + AT + node, spec, 0));
    }
    List<String> children = bean.childNames();
    return IntStream.range(0, children.size())
        .mapToObj(index -> new DeclaredChild(children.get(index), spec, index));
  }

  /** The segment of a name unless it was placed elsewhere; {@link HeldSegments#LOCAL} for a per-node child. */
  public int homeOf(String child) {
    return nodeIn(child) == null ? hash.applyAsInt(child) : HeldSegments.LOCAL;
  }

  /** The segment of a child, as far as is known on this node. */
  public int segmentOf(String child) {
    return placed.segmentOf(child).orElseGet(() -> homeOf(child));
  }

  /**
   * The node in {@code name@node}, or null if the name is not of that form. Only beans with a child on every node have
   * such names.
   */
  @Nullable
  public String nodeIn(String child) {
    int at = child.lastIndexOf(AT);
    return at >= 0 && isPerNodeBean(child.substring(0, at)) ? child.substring(at + 1) : null;
  }

  /** Whether the children of a bean are never moved for rebalancing. */
  boolean isPinned(String bean) {
    return beans.stream()
        .anyMatch(each -> each.name().equals(bean) && !each.policy().rebalance().allowed());
  }

  private boolean isPerNodeBean(String name) {
    for (SupervisedBean bean : beans) {
      if (bean.everyNode() && bean.name().equals(name)) {
        return true;
      }
    }
    return false;
  }

  /** The name of the registrar that decides about a child, as far as is known on this node. */
  public String registrarOf(String child) {
    String node = nodeIn(child);
    return node == null ? RegistrarNames.of(segmentOf(child)) : RegistrarNames.at(node);
  }

  /** The name of the registrar that knows whether a name was placed elsewhere. */
  public String homeRegistrarOf(String child) {
    String node = nodeIn(child);
    return node == null ? RegistrarNames.of(homeOf(child)) : RegistrarNames.at(node);
  }
}
