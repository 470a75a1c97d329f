package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Asks a node the same questions, one after the other and again and again, until it is closed. */
final class Caller implements AutoCloseable {

  /**
   * A question that a child answers.
   *
   * @param path where the application is asked
   * @param expected what every answer matches
   */
  record Question(String path, String expected) {}

  private static final int MOST_FAILURES = 100;

  /** Without it, the callers take the CPU from the node that is joining or leaving. */
  private static final Duration THINK_TIME = Duration.ofMillis(15);

  /** While the other server boots, and has no node yet. */
  private static final Duration IDLE_TIME = Duration.ofMillis(500);

  private final ServerNode node;
  private final List<Question> questions;
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final AtomicLong calls = new AtomicLong();
  private final Thread thread = new Thread(this::run, "caller");
  private volatile boolean idle;
  private volatile boolean ended;

  Caller(ServerNode node, List<Question> questions) {
    this.node = node;
    this.questions = questions;
    thread.start();
  }

  private void run() {
    while (!ended && failures.size() < MOST_FAILURES) {
      questions.stream().takeWhile(next -> !ended).forEach(this::call);
    }
  }

  private void call(Question question) {
    try {
      String answer = node.questions().get(question.path());
      if (!answer.matches(question.expected())) {
        failures.add(question.path() + ": " + answer);
      }
    } catch (IllegalStateException failed) {
      failures.add(String.valueOf(failed.getMessage()));
    }
    calls.incrementAndGet();
    LockSupport.parkNanos((idle ? IDLE_TIME : THINK_TIME).toNanos());
  }

  /** An idle caller calls rarely. */
  void idle(boolean value) {
    idle = value;
    LockSupport.unpark(thread);
  }

  /** Returns when each question has been asked once more, or one has failed. */
  void awaitCalls() {
    long until = calls.get() + 2L * questions.size();
    Starting.holds(() -> assertThat(calls.get() > until || !failures.isEmpty())
        .as("all children have been called again")
        .isTrue());
  }

  long calls() {
    return calls.get();
  }

  List<String> failures() {
    return failures;
  }

  @Override
  public void close() {
    ended = true;
    try {
      thread.join();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }
}
