package io.supervised.cdi.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.call.ContextPropagation.Access;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.member.Member;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What beans need to know of their callers. Each node announces its own demand in labels, and serves that of all members, because a
 * client or another release may lack the bean or its annotations. The labels are wire format; see formats.md.
 *
 * @param carried whether calls carry the user
 * @param roles those that they carry
 * @param rules of the restricted beans, by the name of the bean
 * @param earlierNodes the members of the previous release, which announce nothing
 */
record UserDemand(
    boolean carried, Set<String> roles, Map<Use, Rule> rules, List<String> earlierNodes) {

  private static final String ANNOUNCED = "supervised.context";
  private static final String USER = "supervised.context:user";
  private static final String ROLE = "supervised.context:role:";
  private static final String CLAUSE = "supervised.context:access:";

  record Use(Access access, String bean) {}

  static UserDemand of(boolean needsUser, Set<String> roles, Collection<SupervisedBean> beans) {
    Map<Use, Rule> rules = new HashMap<>();
    BeanNames.index(beans).forEach((name, bean) -> {
      if (RoleRules.isRestricted(bean.type())) {
        for (Access access : Access.values()) {
          rules.put(new Use(access, name), RoleRules.ofAccess(bean.type(), access));
        }
      }
    });
    rules.values().removeIf(Rule::isOpen);
    return new UserDemand(needsUser || !roles.isEmpty(), roles, rules, List.of());
  }

  Set<String> labels() {
    Set<String> labels = new HashSet<>(carried ? Set.of(ANNOUNCED, USER) : Set.of(ANNOUNCED));
    roles.forEach(role -> labels.add(ROLE + encoded(Stream.of(role))));
    rules.forEach((use, rule) -> rule.clauses()
        .forEach(clause -> labels.add(CLAUSE
            + encoded(
                Stream.concat(Stream.of(use.access().name(), use.bean()), clause.stream())))));
    return labels;
  }

  /** Adds the demands of the members. A bean of this node keeps its own rules. */
  UserDemand with(List<Member> members, Set<String> ownBeans) {
    List<String> earlier = members.stream()
        .filter(member -> !member.labels().contains(ANNOUNCED))
        .map(Member::name)
        .toList();
    Set<String> labels =
        members.stream().flatMap(member -> member.labels().stream()).collect(Collectors.toSet());
    Set<String> allRoles = new HashSet<>(roles);
    valuesOf(ROLE, labels).forEach(allRoles::addAll);
    Map<Use, Rule> allRules = new HashMap<>(rules);
    valuesOf(CLAUSE, labels)
        .filter(clause -> !ownBeans.contains(clause.get(1)))
        .forEach(clause -> allRules.merge(
            new Use(Access.valueOf(clause.get(0)), clause.get(1)),
            Rule.anyOf(clause.subList(2, clause.size())),
            Rule::and));
    return new UserDemand(
        carried || labels.contains(USER) || !earlier.isEmpty(), allRoles, allRules, earlier);
  }

  private static String encoded(Stream<String> values) {
    return values.map(value -> URLEncoder.encode(value, UTF_8)).collect(Collectors.joining(":"));
  }

  private static Stream<List<String>> valuesOf(String prefix, Set<String> labels) {
    return labels.stream()
        .filter(label -> label.startsWith(prefix))
        .map(label -> Stream.of(label.substring(prefix.length()).split(":", -1))
            .map(value -> URLDecoder.decode(value, UTF_8))
            .toList());
  }
}
