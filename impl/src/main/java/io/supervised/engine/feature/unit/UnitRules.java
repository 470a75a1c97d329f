package io.supervised.engine.feature.unit;

import io.supervised.Restart;
import io.supervised.Run;
import io.supervised.UnitOfWork;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.stub.ClassCache;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.CallModes;
import io.supervised.engine.child.state.StateRules;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Determines which beans and methods can take part in units of work. */
public final class UnitRules {

  private static final ClassCache<Map<Method, Boolean>> REPEATS =
      new ClassCache<>(bean -> new ConcurrentHashMap<>());

  private UnitRules() {}

  /** The value of {@link UnitOfWork#repeat} for a unit of an entity. */
  static boolean repeats(Class<?> entity, Method unit) {
    return REPEATS
        .get(entity)
        .computeIfAbsent(
            unit,
            first -> Declarations.of(entity, unit)
                .onMethodOrType(UnitOfWork.class)
                .orElseGet(() -> entity.getAnnotation(UnitOfWork.class))
                .repeat());
  }

  /** Throws if a child cannot keep a lock or a decision, or cannot undo a unit. */
  static void checkTakesPart(String child, SupervisedBean bean, CallModes modes) {
    String objection = objection(bean, modes);
    if (objection != null) {
      throw UnitLog.LOG.cannotTakePart(child, objection);
    }
  }

  /** The reason why a child cannot take part in units; null if it can. */
  public static @Nullable String objection(SupervisedBean bean, CallModes modes) {
    if (bean.entity().isEmpty()) {
      return "it is no @SupervisedEntity";
    } else if (bean.state().filter(StateRules::replicatesEachCall).isEmpty()) {
      return "its durability is not each-call";
    } else if (bean.policy().restart() == Restart.TEMPORARY) {
      return "a failure would delete it, as its restart policy is temporary";
    }
    return modes.hasWorkLoop() ? "its @Run method could change its state meanwhile" : null;
  }

  /** Returns one sentence for each mistake in the {@link UnitOfWork} methods of a supervised bean. */
  public static List<String> definitionErrors(Class<?> bean) {
    if (Declarations.annotationsIn(bean).noneMatch(UnitOfWork.class::isInstance)) {
      return List.of();
    } else if (BeanAnnotations.entity(bean).isEmpty()) {
      return StateRules.hasState(bean)
          ? List.of(
              "it has @UnitOfWork, but its own state could not be rolled back with the unit: make it a @SupervisedEntity")
          : List.of();
    }
    List<String> errors = new ArrayList<>();
    for (Method method : MethodTable.of(bean).all().values()) {
      CallMode mode = CallMode.of(bean, method);
      if (mode.unit()
          && (mode.concurrent()
              || isAsynchronous(method)
              || method.isAnnotationPresent(Run.class))) {
        errors.add(
            "its @UnitOfWork method " + method.getName()
                + "() is @Concurrent, a work loop or asynchronous: a unit needs a method that blocks, and has the entity to itself");
      }
    }
    return Collections.unmodifiableList(errors);
  }

  public static boolean isAsynchronous(Method method) {
    return CompletionStage.class.isAssignableFrom(method.getReturnType())
        || AsyncTypes.isUni(method.getReturnType());
  }
}
