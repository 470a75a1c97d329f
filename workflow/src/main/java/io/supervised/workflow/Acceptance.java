package io.supervised.workflow;

import io.supervised.AcceptUnsafe;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The findings of a run that {@link AcceptUnsafe} accepts, each also by the id that the deployment has for it. */
enum Acceptance {
  CHANGED_CAPTURE("SUPV08721"),
  DISCARDED_FUTURE("SUPV08725"),
  UNREADABLE_CLASS("SUPV08736", "SUPV08605"),
  SKIPPED_UNDO("SUPV08746", "SUPV08753");

  @SuppressWarnings("ImmutableEnumChecker") // it is unmodifiable
  private final List<String> ids;

  Acceptance(String... ids) {
    this.ids = List.of(ids);
  }

  /** Whether the method {@code run} of a workflow accepts it. */
  boolean isIn(Class<?> workflow) {
    return isIn(workflow, "run");
  }

  boolean isIn(StackFrame frame) {
    return isIn(frame.getDeclaringClass(), frame.getMethodName());
  }

  /** The name of a lambda's method contains that of the method in which it is written. */
  boolean isIn(Class<?> type, String method) {
    List<String> names = List.of(method.split("\\$"));
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(each -> Stream.concat(
            Stream.of(each.getDeclaredMethods()).filter(own -> names.contains(own.getName())),
            Stream.ofNullable(each.getEnclosingMethod())))
        .flatMap(each -> Stream.of(each.getAnnotationsByType(AcceptUnsafe.class)))
        .flatMap(each -> Stream.of(each.value()))
        .anyMatch(ids::contains);
  }
}
