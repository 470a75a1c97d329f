package io.supervised.engine.base.problem;

import io.supervised.AcceptUnsafe;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Refuses application code that can give a wrong result, unless it has {@link AcceptUnsafe}. */
public final class Hazards {

  private Hazards() {}

  /** Whether a method lists the id of a message in its {@link AcceptUnsafe}. */
  public static boolean accepts(Executable place, String message) {
    AcceptUnsafe accepted = place.getAnnotation(AcceptUnsafe.class);
    return accepted != null && List.of(accepted.value()).contains(message.split(":", 2)[0]);
  }

  /** Whether a class accepts a message, which it does on a constructor. */
  public static boolean accepts(Class<?> type, String message) {
    return Stream.of(type.getDeclaredConstructors()).anyMatch(each -> accepts(each, message));
  }

  /** Throws an {@link IllegalStateException} with the message, unless the method accepts the hazard. */
  public static void refuse(Executable place, String message, @Nullable Throwable cause) {
    if (!accepts(place, message)) {
      throw new IllegalStateException(message, cause);
    }
  }
}
