package io.supervised.spi;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Classifies exceptions as the node does, for a library that repeats or records the application's code. The class of an
 * exception often does not tell, and its text must not decide. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 *
 * @see io.supervised.Supervisor#failures
 */
public interface Failures {

  /**
   * Lists an exception and its causes.
   *
   * @param failure the first element
   * @return at most 100 exceptions, because causes may form a cycle. It ends at one whose {@code getCause} throws.
   */
  static Stream<Throwable> withCauses(Throwable failure) {
    List<Throwable> chain = new ArrayList<>();
    try {
      for (Throwable next = failure; next != null && chain.size() < 100; next = next.getCause()) {
        chain.add(next);
      }
    } catch (RuntimeException | Error broken) {
      return chain.stream();
    }
    return chain.stream();
  }

  /**
   * {@return whether the application has created an exception, and neither the node nor a {@link Library}}
   *
   * @param failure judged without its causes, also if it comes from another node
   */
  boolean isOfApplication(Throwable failure);

  /**
   * {@return whether an exception is of a kind by which the node reports an outage or overload} The node repeats a reminder
   * or message after it, and counts no attempt.
   *
   * @param failure may be wrapped by a future
   */
  boolean isTransient(Throwable failure);

  /**
   * {@return whether a value or a state has exceeded its size limit}
   *
   * @param failure judged with its causes
   */
  boolean isTooLarge(Throwable failure);

  /**
   * {@return whether an exception replaces one of an earlier activation, of which only the text is left}
   *
   * @param failure as an {@link io.supervised.Undeliverable} method gets it
   */
  boolean isRecorded(Throwable failure);

  /**
   * {@return the name of the class whose object could not be cast} It is empty if the JVM has omitted it.
   *
   * @param cast as the JVM has thrown it
   */
  Optional<String> sourceOf(ClassCastException cast);

  /**
   * Returns the delay before a further attempt, as the node computes it for reliable messages. It doubles with each failure, and
   * is then longer by a random share of up to a quarter, except with the clock of the test kit.
   *
   * @param first the delay after the first failure; not negative
   * @param longest the limit, unless {@code first} is longer
   * @param failures how many attempts have failed in a row, from 1
   * @return at least {@code first}
   */
  Duration retryDelay(Duration first, Duration longest, int failures);

  /**
   * Prepares an exception for the log. Unless the log is at the debug level, its stack trace loses the frames of the node.
   *
   * @param failure is changed in place
   * @return that exception, or a substitute if it cannot be printed
   */
  Throwable forLog(Throwable failure);
}
