package io.supervised.job.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a caller asks of a queue. A repetition has no further effect. The records are wire format. */
public sealed interface Request {

  /** Whether it needs a queue that exists. */
  default boolean createsQueue() {
    return switch (this) {
      case Submit _, Open _, Pause _, ReservePage _, Adopt _, Inherit _, AdoptedUpTo _ -> true;
      case Command command -> command.action() == Action.WITHDRAW;
      default -> false;
    };
  }

  /** Whether it changes nothing that a caller could notice. */
  default boolean isRead() {
    return switch (this) {
      case Admit _, Look _, LookFrom _, ListJobs _, Sample _, Survey _ -> true;
      default -> false;
    };
  }

  /** An estimate of its bytes. */
  default int weight() {
    Value value = value();
    return 150 + (value == null ? 0 : value.bytes().length);
  }

  /** Null if it carries none. */
  default @Nullable Value value() {
    return null;
  }

  /** The same with another form of its value. */
  default Request with(Value stored) {
    return switch (this) {
      case Submit old -> new Submit(old.subject, stored, old.place, old.capacity);
      case Listen old -> new Listen(old.subject, old.digest, stored, old.id);
      case Adopt old ->
        new Adopt(
            old.subject,
            old.status,
            old.since,
            old.place,
            stored,
            old.idempotencyKey,
            old.failedAttempts,
            old.failure,
            old.fence);
      default -> this;
    };
  }

  /** A request for one job or batch. */
  sealed interface ForSubject extends Request {
    Subject subject();
  }

  /**
   * Where a job joins its queue.
   *
   * @param priority from 0 for the highest
   * @param key {@link #NO_KEY}, or a digest without a slash
   * @param start 0 to start after the delay
   */
  record Place(int priority, String key, long start, long delay) {
    public static final String NO_KEY = "-";
    static final int PRIORITIES = 4;
  }

  /** Creates a job unless it exists. The capacity does not apply to the job of a batch. */
  record Submit(Subject subject, Value value, Place place, int capacity) implements ForSubject {}

  /** Creates a batch unless it exists. Its jobs count towards the capacity from then on. */
  record Open(Subject subject, int size, int capacity) implements ForSubject {}

  /** Answers as {@link Submit} or {@link Open} would, without an effect. */
  record Admit(Subject subject, int jobs, int capacity) implements ForSubject {}

  enum Action {
    CANCEL,
    RETRY,
    /** Cancels a job, even before its submission. */
    WITHDRAW
  }

  /** The queue remembers the id for a day. */
  record Command(Subject subject, Action action, String id) implements ForSubject {}

  /** Registers a callback, unless one with that digest waits. The id is that of a {@link Command}. */
  record Listen(Subject subject, String digest, Value value, String id) implements ForSubject {}

  /** With {@code watch}, the node gets a {@linkplain Reply#ended hint} when the subject ends. */
  record Look(Subject subject, boolean watch) implements ForSubject {}

  /** Looks at the jobs of a batch from an index on, until one is missing or the answer is large. */
  record LookFrom(Subject subject) implements ForSubject {}

  /** The cursor is empty for the first page. */
  record ListJobs(Status status, String cursor, int limit) implements Request {}

  /** Asks for the inputs of a few jobs that have not ended. */
  record Sample() implements Request {}

  record Survey() implements Request {}

  record Pause(boolean paused) implements Request {}

  /** Asks for the number of a page for a large value. It becomes garbage unless a request names it within half an hour. */
  record ReservePage() implements Request {}

  /**
   * Adds a job of the earlier format, unless it exists.
   *
   * @param value its result if it has succeeded, and otherwise its input
   */
  record Adopt(
      Subject subject,
      Status status,
      long since,
      Place place,
      @Nullable Value value,
      String idempotencyKey,
      int failedAttempts,
      @Nullable String failure,
      long fence)
      implements Request {}

  /** Continues the pause and the rate of the earlier format, once. */
  record Inherit(boolean paused, List<Starts> recent) implements Request {}

  /** Tells that all jobs of the earlier format that were due before this time are adopted. */
  record AdoptedUpTo(long time) implements Request {}
}
