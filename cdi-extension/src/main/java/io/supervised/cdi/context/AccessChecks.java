package io.supervised.cdi.context;

import io.supervised.CallDeniedException;
import io.supervised.cdi.config.ContextOptions;
import io.supervised.engine.call.ContextPropagation.Access;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.member.Member;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Decides for one node whether calls carry the user, and checks users against the roles of the beans. Thread-safe. */
final class AccessChecks {

  private record Known(List<Member> members, UserDemand demand) {}

  private final RoleRules calls = new RoleRules();
  private final UserDemand own;
  private final Set<String> ownBeans;
  private final boolean restricts;
  private final boolean earlierNodesEnforce;
  private volatile Supplier<List<Member>> members = List::of;
  private volatile Known known;

  /**
   * Reads the annotations.
   *
   * @param others the further classes whose annotations apply to the user of a call, such as handlers
   * @param injected whether a bean injects the user
   */
  AccessChecks(
      ContextOptions options,
      Collection<SupervisedBean> beans,
      Collection<Class<?>> others,
      boolean injected) {
    List<Class<?>> types =
        Stream.concat(beans.stream().map(SupervisedBean::type), others.stream()).toList();
    Set<String> roles = new HashSet<>(options.roles());
    types.stream().flatMap(RoleRules::rolesOf).forEach(roles::add);
    restricts = types.stream().anyMatch(RoleRules::isRestricted);
    earlierNodesEnforce = options.earlierNodesEnforce();
    ownBeans = BeanNames.index(beans).keySet();
    own = UserDemand.of(injected || restricts, roles, beans);
    known = new Known(List.of(), own);
  }

  Set<String> labels() {
    return own.labels();
  }

  /** A node cannot ask one of the previous release for its settings, so the key that such a node needs stands for them. */
  void joined(Supplier<List<Member>> current) {
    List<String> earlier = own.with(current.get(), ownBeans).earlierNodes();
    if (lacksUsersFrom(earlier)) {
      throw ContextLog.LOG.earlierNodes(earlier);
    }
    members = current;
  }

  private boolean lacksUsersFrom(List<String> earlierNodes) {
    return restricts && !earlierNodesEnforce && !earlierNodes.isEmpty();
  }

  @SuppressWarnings("ReferenceEquality") // each call asks, and the list changes only with the epoch
  UserDemand demand() {
    List<Member> now = members.get();
    Known last = known;
    if (last.members() == now) {
      return last.demand();
    }
    UserDemand demand = own.with(now, ownBeans);
    known = new Known(now, demand);
    if (lacksUsersFrom(demand.earlierNodes()) && last.demand().earlierNodes().isEmpty()) {
      ContextLog.LOG.earlierNodesJoined(demand.earlierNodes());
    }
    return demand;
  }

  void check(Class<?> bean, Method method, Identity caller) {
    try {
      calls.check(bean, method, caller);
    } catch (CallDeniedException denied) {
      List<String> earlier = demand().earlierNodes();
      throw caller.name().isPresent() || earlier.isEmpty()
          ? denied
          : ContextLog.LOG.deniedBesideEarlierNodes(String.valueOf(denied.getMessage()), earlier);
    }
  }

  void check(Access access, Supplier<Optional<String>> bean, Supplier<Identity> user) {
    UserDemand demand = demand();
    if (demand.rules().isEmpty()) {
      return;
    }
    String name = bean.get().orElse("");
    Rule rule = demand.rules().get(new UserDemand.Use(access, name));
    List<String> roles = rule == null ? null : rule.failedBy(user.get());
    if (roles != null) {
      throw roles.isEmpty()
          ? ContextLog.LOG.accessDeniedToAll(name)
          : ContextLog.LOG.accessDenied(name, roles);
    }
  }
}
