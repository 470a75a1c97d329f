package io.supervised.engine.base.problem;

import io.supervised.AcceptUnsafe;
import io.supervised.engine.problem.Problem;
import java.lang.reflect.Executable;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reports application code that can give a wrong result, but that the node cannot tell from correct code. With
 * {@code supervised.strict=true}, the node refuses such code. Thread-safe.
 */
public final class Hazards {

  private static final Logger LOG = Logger.getLogger("io.supervised.cdi");

  private final boolean strict;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final Map<String, Problem> reported = new ConcurrentSkipListMap<>();

  public Hazards(boolean strict) {
    this.strict = strict;
  }

  /**
   * Logs a hazard once, and lists it as a problem until the application stops.
   *
   * @param message the message id, the class, the method and the remedy. It identifies the hazard, so it must not
   *     contain a value that varies, such as an entity's id.
   * @throws IllegalStateException with that message instead, if the node is strict
   */
  public void report(String message) {
    report("unsafe-code", message, IllegalStateException::new);
  }

  /** As {@link #report(String)}, unless the method accepts the hazard. */
  public void report(Executable place, String message) {
    if (!accepts(place, message)) {
      report(message);
    }
  }

  /** Whether a method lists the id of a message in its {@link AcceptUnsafe}. */
  public static boolean accepts(Executable place, String message) {
    AcceptUnsafe accepted = place.getAnnotation(AcceptUnsafe.class);
    return accepted != null && List.of(accepted.value()).contains(message.split(":", 2)[0]);
  }

  /** Logs a warning once for code that is often right, and that a strict node therefore runs too. */
  public void warn(Executable place, String message) {
    if (!accepts(place, message) && warned.add(message)) {
      LOG.warn(message);
    }
  }

  /** Throws an {@link IllegalStateException} with the message on any node, unless the method accepts the hazard. */
  public static void refuse(Executable place, String message, @Nullable Throwable cause) {
    if (!accepts(place, message)) {
      throw new IllegalStateException(message, cause);
    }
  }

  /** As {@link #report}, for a difference between two releases. A strict node throws the given refusal. */
  public void reportMismatch(String message, Function<String, RuntimeException> refusal) {
    report("release-mismatch", message, refusal);
  }

  private void report(String kind, String message, Function<String, RuntimeException> refusal) {
    if (strict) {
      throw refusal.apply(message);
    }
    if (reported.putIfAbsent(message, new Problem(kind, message, 1, Instant.now())) == null) {
      LOG.warn(message);
    }
  }

  public Collection<Problem> problems() {
    return List.copyOf(reported.values());
  }
}
