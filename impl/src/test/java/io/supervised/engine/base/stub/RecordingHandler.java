package io.supervised.engine.base.stub;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A handler for tests: records each call as text, and answers it with a configurable behavior. */
final class RecordingHandler implements StubHandler {

  /** Answers a call. */
  interface Behavior {
    @Nullable
    Object answer(Method method, @Nullable Object[] args) throws Throwable;
  }

  final List<String> calls = new ArrayList<>();
  private final Behavior behavior;

  private RecordingHandler(Behavior behavior) {
    this.behavior = behavior;
  }

  static RecordingHandler by(Behavior behavior) {
    return new RecordingHandler(behavior);
  }

  static RecordingHandler with(@Nullable Object constant) {
    return new RecordingHandler((method, args) -> constant);
  }

  /** Calls the same method of a real object, as a local call does. */
  static RecordingHandler from(Object real) {
    return new RecordingHandler((method, args) -> {
      try {
        return method.invoke(real, args);
      } catch (InvocationTargetException e) {
        throw e.getCause() == null ? e : e.getCause();
      }
    });
  }

  @Override
  public @Nullable Object invoke(Method method, @Nullable Object[] args) throws Throwable {
    calls.add(method.getName() + Arrays.deepToString(args));
    return behavior.answer(method, args);
  }

  @Override
  public String describe() {
    return "cart-42";
  }
}
