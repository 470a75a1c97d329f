package io.supervised.engine.segment.placement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.call.contract.MethodContract;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.reflect.SignatureClosure;
import io.supervised.engine.core.member.Member;
import io.supervised.spi.Superseded;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Identifies and orders the releases of an application. A node announces the fingerprint of its release as a label. The order follows
 * from the members alone, so all nodes agree on it.
 */
public final class Releases {

  /** Stands for the release of a node that announces none, or that is no longer a member. */
  public static final String UNKNOWN = "unknown";

  static final String PREFIX = "supervised.contracts:";

  private Releases() {}

  /**
   * The label of a node. It covers the declarations that decide what the node understands, and no code.
   *
   * @param events the types of its durable events
   * @param observers the tags of their observers
   */
  public static String label(
      List<SupervisedBean> beans, Collection<Type> events, Collection<Set<String>> observers) {
    Set<String> facts = new TreeSet<>();
    beans.stream()
        .filter(bean -> bean.type().isAnnotationPresent(Superseded.class))
        .forEach(bean -> facts.add("superseded " + bean.name()));
    beans.forEach(bean -> SignatureClosure.ignoringMissingClasses(() -> describe(bean, facts)));
    observers.forEach(tags -> facts.add(new TreeSet<>(tags).toString()));
    Stream.of(
            SignatureClosure.of(
                beans.stream().<Class<?>>map(SupervisedBean::type).toList()),
            SignatureClosure.ofNamed(events))
        .flatMap(Set::stream)
        .filter(type -> !JdkTypes.isJdkClass(type))
        .forEach(type -> SignatureClosure.ignoringMissingClasses(() -> describe(type, facts)));
    beans.forEach(bean -> SignatureClosure.ignoringMissingClasses(() -> MethodTable.of(bean.type())
        .all()
        .forEach((key, method) -> facts.add(key + MethodContract.summary(bean.type(), method)))));
    return PREFIX + fingerprint(facts);
  }

  private static String fingerprint(Set<String> facts) {
    return UUID.nameUUIDFromBytes(facts.toString().getBytes(UTF_8)).toString().substring(0, 8);
  }

  private static void describe(SupervisedBean bean, Set<String> facts) {
    String name = BeanNames.all(bean) + " ";
    bean.state().ifPresent(rules -> facts.add(name + rules.version() + " " + rules.fingerprint()));
    Declarations.typesOf(bean.type()).stream()
        .filter(type -> !JdkTypes.isJdkClass(type))
        .forEach(type -> facts.add(name + type.getName()));
    MethodTable.of(bean.type()).all().forEach((key, method) -> {
      facts.add(name + key);
      Stream.of(method.getAnnotations())
          .forEach(each -> facts.add(name + key + each.annotationType().getName()));
    });
  }

  private static void describe(Class<?> type, Set<String> facts) {
    facts.add(BeanSchema.name(type.getName(), type).all().toList().toString());
    Stream.of(type.getDeclaredFields())
        .filter(field -> field.isEnumConstant() || SignatureClosure.isSerialized(field))
        .forEach(field -> facts.add(
            field.toGenericString() + BeanSchema.name(field.getName(), field).former()));
  }

  public static String of(Member member) {
    return member.labels().stream()
        .filter(label -> label.startsWith(PREFIX))
        .map(label -> label.substring(PREFIX.length()))
        .findFirst()
        .orElse(UNKNOWN);
  }

  /** The releases of members that are listed oldest first. A release is as old as its oldest member. */
  public static List<String> newestFirst(List<Member> members) {
    List<String> releases =
        new ArrayList<>(members.stream().map(Releases::of).distinct().toList());
    Collections.reverse(releases);
    return releases;
  }
}
