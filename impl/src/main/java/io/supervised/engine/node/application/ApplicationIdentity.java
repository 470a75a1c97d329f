package io.supervised.engine.node.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.base.stub.FormerClassNames;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.placement.BeanLabels;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the labels of a node say about its application: its name, its beans and their classes.
 */
public record ApplicationIdentity(Set<String> labels) {

  private static final String NAME = "supervised.application:";
  private static final String CLASS = "supervised.class:";

  /** A version, build number or commit hash after a separator, and all that follows it. */
  private static final Pattern VERSION =
      Pattern.compile("(##|:|[-_.]([vV]?\\d+|\\p{XDigit}{7,}|SNAPSHOT)(?!\\p{Alnum})).*");

  public ApplicationIdentity {
    labels = labels.stream()
        .filter(label -> Stream.of(NAME, CLASS, BeanLabels.PREFIX).anyMatch(label::startsWith))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The identity of an application with these beans, and with this name in its server. */
  public static ApplicationIdentity of(Optional<String> name, Collection<SupervisedBean> beans) {
    Set<String> labels = new HashSet<>(BeanLabels.of(BeanNames.index(beans).keySet()));
    name.ifPresent(known -> labels.add(NAME + URLEncoder.encode(known, UTF_8)));
    beans.forEach(bean -> addClasses(bean, labels));
    return new ApplicationIdentity(labels);
  }

  /** A former bean name without a former class name gets no label, because its class is unknown. */
  private static void addClasses(SupervisedBean bean, Set<String> labels) {
    String current = bean.type().getName();
    String original = FormerClassNames.original(bean.type());
    for (String name : BeanNames.all(bean)) {
      if (!original.equals(current) || BeanNames.former(bean.type()).noneMatch(name::equals)) {
        labels.add(classPrefix(name) + current);
        labels.add(classPrefix(name) + original);
      }
    }
  }

  private static String classPrefix(String bean) {
    return CLASS + URLEncoder.encode(bean, UTF_8) + ":";
  }

  /**
   * Returns why the other is probably neither a release nor a part of this application.
   *
   * @param services whether the cluster may consist of different services
   */
  Optional<String> conflictWith(ApplicationIdentity other, boolean services) {
    Optional<String> clash = classConflictWith(other);
    if (clash.isPresent() || services) {
      return clash;
    }
    Set<String> ours = ownBeans();
    Set<String> theirs = other.ownBeans();
    if (!ours.isEmpty() && !theirs.isEmpty() && Collections.disjoint(ours, theirs)) {
      return Optional.of(OperationLog.LOG.noCommonBean(theirs, ours));
    }
    if (hasNameOf(other) || Collections.disjoint(beans(), other.beans())) {
      return Optional.empty();
    }
    return name()
        .flatMap(
            here -> other.name().map(there -> OperationLog.LOG.otherApplicationName(there, here)));
  }

  /** Whether both have beans of their own, and these have the same names and classes. */
  boolean hasSameBeansAs(ApplicationIdentity other) {
    Set<String> own = ownBeans();
    return !own.isEmpty()
        && own.equals(other.ownBeans())
        && own.stream().allMatch(bean -> classesOf(bean).equals(other.classesOf(bean)));
  }

  /** The labels, one per line. */
  String text() {
    return String.join("\n", new TreeSet<>(labels));
  }

  static ApplicationIdentity parse(String text) {
    return new ApplicationIdentity(text.lines().collect(Collectors.toSet()));
  }

  /** An equal name alone does not show that a class has only moved, because many applications are named ROOT. */
  private Optional<String> classConflictWith(ApplicationIdentity other) {
    List<String> common = ownBeans().stream()
        .filter(bean -> !classesOf(bean).isEmpty() && !other.classesOf(bean).isEmpty())
        .toList();
    List<String> differing = common.stream()
        .filter(bean -> Collections.disjoint(classesOf(bean), other.classesOf(bean)))
        .toList();
    if (hasNameOf(other) && differing.size() < common.size()) {
      return Optional.empty();
    }
    return differing.stream()
        .findFirst()
        .map(bean -> OperationLog.LOG.otherClass(bean, other.classesOf(bean), classesOf(bean)));
  }

  private boolean hasNameOf(ApplicationIdentity other) {
    return name().isPresent() && nameWithoutVersion().equals(other.nameWithoutVersion());
  }

  private Optional<String> nameWithoutVersion() {
    return name().map(name -> VERSION.matcher(name).replaceFirst(""));
  }

  private Optional<String> name() {
    return valuesOf(NAME).findFirst().map(name -> URLDecoder.decode(name, UTF_8));
  }

  Set<String> beans() {
    return BeanLabels.beans(labels);
  }

  /** The beans other than those of Supervised and its libraries, which unrelated applications share, in alphabetical order. */
  Set<String> ownBeans() {
    Set<String> own = new TreeSet<>(beans());
    own.removeIf(this::isOfProduct);
    return own;
  }

  private boolean isOfProduct(String bean) {
    return bean.equals(EntityType.UNIT_KEYS)
        || classesOf(bean).stream().anyMatch(ProductClasses::contains);
  }

  private List<String> classesOf(String bean) {
    return valuesOf(classPrefix(bean)).sorted().toList();
  }

  private Stream<String> valuesOf(String prefix) {
    return labels.stream()
        .filter(label -> label.startsWith(prefix))
        .map(label -> label.substring(prefix.length()));
  }
}
