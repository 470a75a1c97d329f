package io.supervised.job;

import io.supervised.job.core.Subject;
import org.jspecify.annotations.Nullable;

/**
 * The names of jobs and batches, which are a stored format: {@code queue/id} for a job, {@code queue:id} for a batch, and
 * {@code queue:id#index} for a job of that batch.
 */
final class JobIds {

  /** Precedes the name of a job in the commands of operators. */
  static final String CHILD_PREFIX = "supervised-job/";

  private static final String JOB = "job ";
  private static final String BATCH = "batch ";

  private JobIds() {}

  static String checked(@Nullable String id) {
    if (id == null || id.isEmpty() || id.codePointCount(0, id.length()) > WorkQueue.MAX_ID_LENGTH) {
      throw Messages.invalidId(id);
    }
    return id;
  }

  static String nameOf(String queue, Subject subject) {
    return queue + (subject.isBatch() || subject.isInBatch() ? ":" : "/") + subject.label();
  }

  private static int endOfQueue(String name) {
    int at = 0;
    while (name.charAt(at) != '/' && name.charAt(at) != ':') {
      at++;
    }
    return at;
  }

  static String queueOf(String name) {
    return name.substring(0, endOfQueue(name));
  }

  static Subject jobNamed(String name) {
    int end = endOfQueue(name);
    int mark = name.lastIndexOf('#');
    return name.charAt(end) == '/'
        ? Subject.job(name.substring(end + 1))
        : new Subject(name.substring(end + 1, mark), Integer.parseInt(name.substring(mark + 1)));
  }

  static Subject batchNamed(String name) {
    return Subject.batch(name.substring(endOfQueue(name) + 1));
  }

  /** The subject of a message in an outbox, which also tells a job from a batch. */
  static String subjectOf(String queue, Subject subject) {
    return (subject.isBatch() ? BATCH : JOB) + nameOf(queue, subject);
  }

  static String queueIn(String subject) {
    return queueOf(subject.substring(subject.indexOf(' ') + 1));
  }

  static Subject parse(String subject) {
    String name = subject.substring(subject.indexOf(' ') + 1);
    return subject.startsWith(BATCH) ? batchNamed(name) : jobNamed(name);
  }

  static String describe(String queue, Subject subject) {
    return (subject.isBatch() ? BATCH : JOB) + "'" + subject.label() + "' of the queue '" + queue
        + "'";
  }
}
