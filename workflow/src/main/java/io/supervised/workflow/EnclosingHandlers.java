package io.supervised.workflow;

import io.supervised.engine.base.stub.ExceptionHandler;
import io.supervised.engine.base.stub.ExceptionHandler.Call;
import io.supervised.engine.base.stub.ExceptionHandler.OfMethod;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Examines the exception handlers around the operation that this thread has reached, for the mistakes that the deployment
 * could not prove. Its findings stop a run, and never make a step run.
 */
final class EnclosingHandlers {

  private static final Set<Class<?>> LIBRARY =
      Set.of(EnclosingHandlers.class, OperationMatcher.class, Replay.class, Steps.class);

  /** The classes that invoke the application's code. */
  private static final Set<Class<?>> INVOKERS =
      Set.of(Replay.class, ReplayControl.class, StepAttempts.class);

  private static final String STEPS = "io/supervised/workflow/Steps.";

  /** The types through which a call usually reaches a step. */
  private static final Pattern CARRIER =
      Pattern.compile("\\b(Steps|Runnable|Consumer|Callable)\\b");

  private static final ClassValue<Optional<Map<String, OfMethod>>> METHODS = new ClassValue<>() {
    @Override
    protected Optional<Map<String, OfMethod>> computeValue(Class<?> type) {
      try {
        return Optional.of(ExceptionHandler.allOf(type));
      } catch (IOException unreadable) {
        return Optional.empty(); // as for each proxy
      }
    }
  };

  /** From the operation up to {@code run}, without those of the JDK. */
  private final List<StackFrame> frames = StackWalker.getInstance(
          StackWalker.Option.RETAIN_CLASS_REFERENCE)
      .walk(all -> all.dropWhile(frame -> LIBRARY.contains(frame.getDeclaringClass()))
          .takeWhile(frame -> !INVOKERS.contains(frame.getDeclaringClass()))
          .filter(frame -> frame.getDeclaringClass().getClassLoader() != null)
          .toList());

  /** The place that runs the operation while an error passes, in a {@code finally} block or the like. */
  Optional<String> unwinding() {
    return find((handler, calls) -> calls.stream().anyMatch(handler.cleanUps()::contains));
  }

  /** The place that has the operation in a {@code finally} block, of which the compiler makes a copy for each exit. */
  Optional<String> finallyBlock() {
    return find((handler, calls) -> handler.types().isEmpty()
        && calls.stream()
            .allMatch(call -> hasCopy(handler.calls(), call) && !hasCopy(handler.guarded(), call)));
  }

  /** The caller of the operation, if its handlers are unknown. */
  Optional<String> unreadableCaller() {
    return frames.stream()
        .findFirst()
        .filter(frame -> METHODS.get(frame.getDeclaringClass()).isEmpty())
        .map(EnclosingHandlers::describe);
  }

  /**
   * The place whose handler of {@link WorkflowFailure} has a step for its effect alone, and then ends the run. An error would
   * pass that step or cut it off. A handler that uses the result of its step, or after which the run continues, is an
   * alternative.
   */
  Optional<String> skippedUndo(ClassLoader loader) {
    return frames.stream()
        .filter(frame -> has(
            frame,
            (handler, calls) -> handler.catches(WorkflowFailure.class)
                && (isRun(frame) ? handler.beforeExit() : handler.beforeThrow())
                    .stream()
                        .filter(undo -> undo.discarded() && mayReachStep(undo, loader))
                        .anyMatch(undo -> calls.stream()
                            .anyMatch(
                                call -> call.equals(undo) || handler.guarded().contains(call)))))
        .filter(frame -> !Acceptance.SKIPPED_UNDO.isIn(frame))
        .findFirst()
        .map(EnclosingHandlers::describe);
  }

  private static boolean isRun(StackFrame frame) {
    return Workflow.class.isAssignableFrom(frame.getDeclaringClass())
        && frame.getMethodName().equals("run");
  }

  private Optional<String> find(BiPredicate<ExceptionHandler, List<Call>> test) {
    return frames.stream()
        .filter(frame -> has(frame, test))
        .findFirst()
        .map(EnclosingHandlers::describe);
  }

  /** Tests each handler of a frame's method, with the calls that the frame may be making. */
  private static boolean has(StackFrame frame, BiPredicate<ExceptionHandler, List<Call>> test) {
    OfMethod method = METHODS
        .get(frame.getDeclaringClass())
        .orElse(Map.of())
        .get(frame.getMethodName() + frame.getDescriptor());
    if (method == null) {
      return false;
    }
    List<Call> calls = candidatesFor(frame, method);
    return !calls.isEmpty()
        && method.handlers().stream().anyMatch(handler -> test.test(handler, calls));
  }

  /** A coverage tool shifts the positions, but not the lines. */
  private static List<Call> candidatesFor(StackFrame frame, OfMethod method) {
    List<Call> inLine = method.calls().stream()
        .filter(call -> call.line() == frame.getLineNumber())
        .toList();
    List<Call> placed = inLine.stream()
        .filter(call -> call.position() == frame.getByteCodeIndex())
        .toList();
    return placed.isEmpty() ? inLine : placed;
  }

  private static boolean hasCopy(List<Call> calls, Call original) {
    return calls.stream()
        .anyMatch(
            call -> call.line() == original.line() && call.target().equals(original.target()));
  }

  private static boolean mayReachStep(Call call, ClassLoader loader) {
    if (call.target().startsWith(STEPS)) {
      return call.target().matches(STEPS + "(call|run|unit)\\(.*");
    }
    try {
      String owner = call.target().substring(0, call.target().indexOf('.')).replace('/', '.');
      Stream<String> fields = Values.fieldsOf(Class.forName(owner, false, loader)).stream()
          .map(field -> field.getGenericType().getTypeName());
      return Stream.concat(Stream.of(call.target()), fields).anyMatch(CARRIER.asPredicate());
    } catch (ClassNotFoundException | TypeNotPresentException | LinkageError optionalLibrary) {
      return false;
    }
  }

  private static String describe(StackFrame frame) {
    return frame.toStackTraceElement().toString();
  }
}
