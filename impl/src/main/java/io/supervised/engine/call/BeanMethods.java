package io.supervised.engine.call;

import io.supervised.Receive;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.entity.CreatingMethods;
import io.supervised.engine.child.ledger.Route;
import io.supervised.engine.child.state.Rollout.Gap;
import io.supervised.spi.Superseded;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The methods and types of a bean, by the keys with which calls name them.
 *
 * @param methods by {@link MethodTable#key(Method)}
 * @param types by {@link MethodTable#key(Class)}
 */
record BeanMethods(Class<?> bean, Map<Long, BeanMethods.Target> methods, Set<Long> types) {

  /** The method key of a reliable message. The key of its handler would change with the name of the message class. */
  static final long MESSAGE = 0;

  /** The method key of a {@link io.supervised.engine.child.mailbox.Callee#request}, which any child accepts. */
  static final long PART_REQUEST = 1;

  private static final long RECORD_TYPE = MethodTable.key(RecordMethods.class);
  private static final BeanMethods RECORD = of(RecordMethods.class);

  /**
   * A method of a bean.
   *
   * @param concurrent whether it may run concurrently with other calls
   * @param gaps how it falls short of each contract that another release has sent
   */
  record Target(
      Method method, boolean concurrent, CallMode mode, Map<String, Map<Gap, String>> gaps) {

    /** Whether it has {@code @UnitOfWork}, so that its reply outlasts its turn. */
    boolean beginsUnit() {
      return mode.unit();
    }
  }

  static BeanMethods of(Class<?> bean) {
    Map<Long, Target> methods = new HashMap<>();
    MethodTable.of(bean).all().forEach((key, method) -> {
      CallMode mode = CallMode.of(bean, method);
      methods.put(key, new Target(method, mode.concurrent(), mode, new ConcurrentHashMap<>()));
    });
    return new BeanMethods(
        bean,
        methods,
        Declarations.typesOf(bean).stream()
            .map(MethodTable::key)
            .collect(Collectors.toUnmodifiableSet()));
  }

  /** Null if the bean lacks the method or is not of the type through which it is called. */
  @Nullable
  Target find(long type, long method) {
    if (type == RECORD_TYPE) {
      return BeanAnnotations.entity(bean).isPresent() ? RECORD.methods.get(method) : null;
    }
    return types.contains(type) ? methods.get(method) : null;
  }

  /** Whether {@link #find} succeeds, or the call is a reliable message for a type of the bean, which may have moved. */
  boolean accepts(long type, long method, CallHeaders headers) {
    return method == MESSAGE
        ? types.contains(type) || Route.ToChild.hasMovedType(bean, headers.propagated())
        : method == PART_REQUEST || find(type, method) != null;
  }

  /**
   * Whether a call may start an absent child of a bean. A reliable message may if any handler could create the child.
   */
  boolean mayStart(long type, long method, CallHeaders headers) {
    if (!headers.mayCreate()) {
      return false;
    } else if (!accepts(type, method, headers)) {
      // Only the earlier release knows whether its method creates the child, which therefore moves
      // there.
      return types.contains(type) && bean.isAnnotationPresent(Superseded.class);
    } else if (type == RECORD_TYPE || !CreatingMethods.existIn(bean)) {
      return !Route.ToChild.isRelayed(headers.propagated());
    }
    Target target = find(type, method);
    return target != null
        ? target.mode().creates()
        : methods.values().stream()
            .anyMatch(each -> each.mode().creates()
                && Declarations.of(bean, each.method()).onMethod(Receive.class).isPresent());
  }
}
