package io.supervised.workflow;

import io.supervised.engine.base.stub.ExceptionHandler;
import io.supervised.engine.base.stub.ExceptionHandler.Call;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the exception handlers around an operation whose steps a cancellation would skip. It cannot know whether those
 * steps undo something, or always that there are any, so its findings only lead to warnings.
 */
final class SkippedHandlers {

  private static final Set<String> FAILURES =
      namesOf(WorkflowFailure.class, RuntimeException.class, Exception.class);
  private static final Set<String> ERRORS = namesOf(Throwable.class, Error.class);

  /** The types through which a call usually reaches a step. */
  private static final Set<String> CARRIERS =
      namesOf(Steps.class, Runnable.class, Consumer.class, Callable.class, AutoCloseable.class);

  /** A handler that seems to have steps, which are on these lines. */
  private record Handler(ExceptionHandler code, Set<Integer> stepLines) {
    boolean guards(int line) {
      return code.guardedLines().contains(line);
    }
  }

  private static final ClassValue<List<Handler>> HANDLERS = new ClassValue<>() {
    @Override
    protected List<Handler> computeValue(Class<?> type) {
      try {
        return withSteps(ExceptionHandler.allOf(type), type.getClassLoader());
      } catch (IOException unreadable) {
        return List.of(); // Place reports it
      }
    }
  };

  private SkippedHandlers() {}

  /** The method whose handler of {@link WorkflowFailure} an error at this thread's operation passes or cuts off. */
  static Optional<String> byError() {
    return find((handler, line) -> FAILURES.contains(handler.code.type())
        && (handler.guards(line) || handler.stepLines.contains(line)));
  }

  /** The method with a handler or a resource that would see an exception of this thread's operation. */
  static Optional<String> bySuccess() {
    return find((handler, line) -> handler.guards(line)
        && (FAILURES.contains(handler.code.type()) || ERRORS.contains(handler.code.type())));
  }

  private static Optional<String> find(BiPredicate<Handler, Integer> concernsLine) {
    return Place.callers().stream()
        .filter(frame -> frame.getDeclaringClass().getClassLoader() != null)
        .filter(frame -> HANDLERS.get(frame.getDeclaringClass()).stream()
            .anyMatch(handler -> handler.code.method().equals(frame.getMethodName())
                && concernsLine.test(handler, frame.getLineNumber())))
        .findFirst()
        .map(frame -> frame.getClassName() + "." + frame.getMethodName());
  }

  private static List<Handler> withSteps(List<ExceptionHandler> handlers, ClassLoader loader) {
    // A compiler copies a finally block to the end of each catch block.
    Set<Integer> cleanUpLines = handlers.stream()
        .filter(handler -> ERRORS.contains(handler.type()))
        .flatMap(handler -> handler.calls().stream())
        .map(Call::line)
        .collect(Collectors.toSet());
    return handlers.stream()
        .map(handler -> new Handler(
            handler,
            handler.calls().stream()
                .filter(
                    call -> ERRORS.contains(handler.type()) || !cleanUpLines.contains(call.line()))
                .filter(call -> mayReachStep(call, loader))
                .map(Call::line)
                .collect(Collectors.toSet())))
        .filter(handler -> !handler.stepLines.isEmpty())
        .toList();
  }

  private static boolean mayReachStep(Call call, ClassLoader loader) {
    return Stream.concat(Stream.of(call.owner()), call.parameters().stream())
            .anyMatch(CARRIERS::contains)
        || holdsCarrier(call.owner(), loader);
  }

  private static boolean holdsCarrier(String owner, ClassLoader loader) {
    try {
      Class<?> type = Class.forName(owner, false, loader);
      return type.getClassLoader() != null
          && ((type.isInterface() && AutoCloseable.class.isAssignableFrom(type))
              || Stream.of(type.getDeclaredFields())
                  .map(field -> field.getGenericType().getTypeName())
                  .flatMap(generic -> Stream.of(generic.split("[<>, ]")))
                  .anyMatch(CARRIERS::contains));
    } catch (ClassNotFoundException | TypeNotPresentException | LinkageError noClass) {
      return false; // as for a lambda
    }
  }

  private static Set<String> namesOf(Class<?>... types) {
    return Stream.of(types).map(Class::getName).collect(Collectors.toUnmodifiableSet());
  }
}
