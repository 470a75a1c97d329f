package io.supervised.job.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a caller asks of a queue. A repetition has no further effect. The records are wire format. */
public sealed interface Request {

  /** Whether it needs a queue that exists. */
  default boolean createsQueue() {
    return switch (this) {
      case Submit _,
          Open _,
          Pause _,
          ChangeLimits _,
          ReservePage _,
          Adopt _,
          Inherit _,
          AdoptedUpTo _ -> true;
      case Command command -> command.action() == Action.WITHDRAW;
      default -> false;
    };
  }

  /** Whether it changes nothing that a caller could notice. */
  default boolean isRead() {
    return switch (this) {
      case Admit _,
          Look _,
          LookFrom _,
          ReadInput _,
          ReadAttempts _,
          ListJobs _,
          Sample _,
          Survey _,
          Examine _ -> true;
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
      case Submit old -> new Submit(old.subject, stored, old.place, old.capacity, old.terms);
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

  /** What a submission does if its job exists. The names are stored. */
  enum Existing {
    KEEP,
    REUSE_ENDED,
    REPLACE
  }

  /**
   * The further options of a submission.
   *
   * @param lifetime for which the job may wait for its first start; 0 without a limit
   * @param chained whether it keeps its place among the jobs of its key until it ends
   * @param id that of a {@link Command}, with which a repetition gets the first answer; empty only if it keeps an existing job
   */
  record Terms(Existing existing, long lifetime, boolean chained, String id) {
    public static final Terms PLAIN = new Terms(Existing.KEEP, 0, false, "");
  }

  /** Creates a job. The capacity does not apply to the job of a batch, which is never replaced. */
  record Submit(Subject subject, Value value, Place place, int capacity, Terms terms)
      implements ForSubject {

    public Submit(Subject subject, Value value, Place place, int capacity) {
      this(subject, value, place, capacity, Terms.PLAIN);
    }
  }

  /** Creates a batch unless it exists. Its jobs count towards the capacity from then on. */
  record Open(Subject subject, int size, int capacity) implements ForSubject {}

  /** Answers as {@link Submit} or {@link Open} would, without an effect. */
  record Admit(Subject subject, int jobs, int capacity) implements ForSubject {}

  enum Action {
    CANCEL,
    RETRY,
    /** Cancels a job, even before its submission. */
    WITHDRAW,
    /** Removes a job that has ended. */
    DELETE
  }

  /** The queue remembers the id for a day. */
  record Command(Subject subject, Action action, String id) implements ForSubject {}

  /** Gives a job that has no attempt another start. The id is that of a {@link Command}. */
  record Move(Subject subject, long start, String id) implements ForSubject {}

  /** Registers a callback, unless one with that digest waits. The id is that of a {@link Command}. */
  record Listen(Subject subject, String digest, Value value, String id) implements ForSubject {}

  /** With {@code watch}, the node gets a {@linkplain Reply#ended hint} when the subject ends. */
  record Look(Subject subject, boolean watch) implements ForSubject {}

  /** Looks at the jobs of a batch from an index on, until one is missing or the answer is large. */
  record LookFrom(Subject subject) implements ForSubject {}

  record ReadInput(Subject subject) implements ForSubject {}

  record ReadAttempts(Subject subject) implements ForSubject {}

  /**
   * Lists jobs.
   *
   * @param cursor empty for the first page
   * @param cause 0, or that of the failed jobs to list
   * @param until 0 to list ended jobs from the latest. Otherwise it lists from the oldest those that had ended by this time.
   */
  record ListJobs(Status status, String cursor, int limit, long cause, long until)
      implements Request {

    public ListJobs(Status status, String cursor, int limit) {
      this(status, cursor, limit, 0, 0);
    }

    public ListJobs from(String other) {
      return new ListJobs(status, other, limit, cause, until);
    }
  }

  /** Asks for the inputs of a few jobs that have not ended. */
  record Sample() implements Request {}

  record Survey() implements Request {}

  /** Asks for the {@link Answer.Details}. */
  record Examine() implements Request {}

  record Pause(boolean paused) implements Request {}

  /** Adds to the changes of operators. The id is that of a {@link Command}. */
  record ChangeLimits(Limits change, String id) implements Request {}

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
