package io.supervised.cdi.ejb;

import io.supervised.cdi.hazard.CreatedExceptions;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.state.StateRules;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares what {@code @ApplicationException} promises with what happens when a bean's method throws such an exception. */
record ExceptionEdits(BeanClass bean, BeanPolicy policy, CreatedExceptions created) {

  Stream<Edit> edits() {
    return bean.businessMethods()
        .flatMap(method -> Stream.concat(
                Stream.of(method.getExceptionTypes()),
                created.by(bean.type(), method, type -> markOf(type).isPresent()))
            .distinct()
            .filter(type -> RuntimeException.class.isAssignableFrom(type)
                || covers(method.getExceptionTypes(), type))
            .flatMap(type -> markOf(type).stream()
                .flatMap(mark ->
                    compare(method, type, Boolean.parseBoolean(EjbApi.read(mark, "rollback"))))));
  }

  private static Optional<Annotation> markOf(Class<?> exception) {
    for (Class<?> type = exception; type != null; type = type.getSuperclass()) {
      Optional<Annotation> mark = EjbApi.on(type, "ApplicationException");
      if (mark.isPresent()) {
        return type == exception
            ? mark
            : mark.filter(each -> Boolean.parseBoolean(EjbApi.read(each, "inherited")));
      }
    }
    return Optional.empty();
  }

  private Stream<Edit> compare(Method method, Class<?> exception, boolean rollback) {
    String name = exception.getSimpleName();
    String fact = "the @ApplicationException " + name;
    CallMode mode = CallMode.of(bean.type(), method);
    if (mode.atomic()) {
      return Stream.empty(); // every exception rolls such a call back
    }
    List<Edit> edits = new ArrayList<>();
    if (policy.crashesOn(exception)
        && ((!rollback && !mode.readOnly() && StateRules.hasState(bean.type()))
            || bean.unkeptFields().findAny().isPresent())) {
      edits.add(new Edit(
          method, fact + " crashes the child; add keepOn = " + name + ".class to @Supervised"));
    }
    boolean chosen = bean.transactional(method)
        .filter(
            own -> covers(own.rollbackOn(), exception) || covers(own.dontRollbackOn(), exception))
        .isPresent();
    if (!chosen
        && rollback != RuntimeException.class.isAssignableFrom(exception)
        && new TransactionEdits(bean).willHaveTransaction(method)) {
      edits.add(new Edit(
          method,
          fact
              + (rollback
                  ? " commits the transaction; add rollbackOn = "
                  : " rolls the transaction back; add dontRollbackOn = ")
              + name + ".class to @Transactional"));
    }
    return edits.stream();
  }

  private static boolean covers(Class<?>[] listed, Class<?> exception) {
    return Stream.of(listed).anyMatch(each -> each.isAssignableFrom(exception));
  }
}
