package io.supervised.job;

import io.supervised.EntityQuery;
import io.supervised.NoSuchChildException;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.QueueLink;
import io.supervised.job.owner.QueueRequests;
import io.supervised.spi.Failures;
import io.supervised.spi.LibraryNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the requests of one node to one queue. They go to its owner, unless the queue still has jobs in the earlier format: then the
 * earlier release answers them while it has nodes, and afterwards their subjects are adopted first. Thread-safe.
 */
final class QueueGateway {

  /** Begin a cursor in the list of the earlier format, and the list of the owner after that. No cursor of the owner has them. */
  private static final String FORMER_CURSOR = "\u0100";

  private static final String OWNER_CURSOR = "\u0101";

  /** A worker that does not answer within this time has dropped the jobs that it was granted ahead. */
  private static final Duration RECALL = Duration.ofSeconds(1);

  private enum Format {
    EARLIER,
    MIGRATING,
    PRESENT
  }

  private record Migrated(Optional<Instant> lastRestore) {}

  private final Supervisor supervisor;
  private final LibraryNode node;
  private final QueueLink link;
  private final QueueRequests owner;
  private final FormerQueue former;

  /** Only a restore can bring the earlier format back. */
  private volatile @Nullable Migrated migrated;

  QueueGateway(Supervisor supervisor, String queue) {
    this.supervisor = supervisor;
    this.node = supervisor.libraryNode();
    this.link = new QueueLink(supervisor, queue);
    this.owner = new QueueRequests(supervisor, link);
    this.former = new FormerQueue(supervisor, queue);
  }

  String name() {
    return link.queue();
  }

  QueueLink link() {
    return link;
  }

  /** Whatever the format. */
  QueueRequests owner() {
    return owner;
  }

  Migration migration() {
    return new Migration(supervisor, name(), owner);
  }

  boolean isMigrated() {
    return new Migrated(node.lastRestore()).equals(migrated);
  }

  private boolean isUpgraded() {
    return node.formatLevel() >= Migration.LEVEL;
  }

  /** Begins a migration that is due. */
  private Format format() {
    Migrated now = new Migrated(node.lastRestore());
    boolean upgraded = isUpgraded();
    Optional<QueueEntity> dispatcher =
        now.equals(migrated) ? Optional.empty() : former.dispatcher();
    try {
      if (dispatcher.isPresent() && upgraded) {
        dispatcher.get().begin();
      }
    } catch (NoSuchChildException finished) {
      dispatcher = Optional.empty();
    }
    if (dispatcher.isEmpty() && upgraded) {
      migrated = now;
    }
    return dispatcher.isEmpty() ? Format.PRESENT : upgraded ? Format.MIGRATING : Format.EARLIER;
  }

  /** Refuses a feature that the nodes of the earlier release lack, while they run the queue or must hand its requests over. */
  void requireOwner() {
    if (!isUpgraded()) {
      throw Messages.needsUpgrade(name());
    }
  }

  /** Blocks, and throws as a call does. In a unit of work, it must change nothing. */
  Answer ask(Request request) {
    return ask(List.of(request)).getFirst();
  }

  List<Answer> ask(List<? extends Request> requests) {
    List<Answer> answers =
        isMigrated() ? askOwner(requests) : outsideUnit(() -> askInAnyFormat(requests));
    recall(answers);
    return answers;
  }

  private List<Answer> askOwner(List<? extends Request> requests) {
    return owner.ask(requests.stream()
        .map(request -> request instanceof Request.ListJobs list
                && (list.cursor().startsWith(FORMER_CURSOR) || list.cursor().equals(OWNER_CURSOR))
            ? list.from("")
            : request)
        .toList());
  }

  private List<Answer> askInAnyFormat(List<? extends Request> requests) {
    Format format = format();
    if (format == Format.EARLIER) {
      return requests.stream().map(this::askDuringUpgrade).toList();
    } else if (format == Format.PRESENT) {
      return askOwner(requests);
    }
    migration().adopt(subjectsOf(requests));
    return switch (requests.size() == 1 ? requests.getFirst() : null) {
      case Request.Survey survey ->
        List.of(sum(former.condition(), (Answer.Condition) owner.ask(survey)));
      case Request.ListJobs list
      when list.cause() == 0
          && (list.cursor().isEmpty() || list.cursor().startsWith(FORMER_CURSOR)) ->
        List.of(askFormer(list, OWNER_CURSOR));
      case null, default -> askOwner(requests);
    };
  }

  /** A migration may overtake the request. A command or a callback that an entity has taken must not take effect twice. */
  private Answer askDuringUpgrade(Request request) {
    if (!isUpgraded()) {
      Answer answer = askFormer(request, "");
      if (!isUpgraded()
          || (request instanceof Request.ForSubject && answer instanceof Answer.Done)) {
        return answer;
      }
    }
    return askInAnyFormat(List.of(request)).getFirst();
  }

  private static List<Subject> subjectsOf(List<? extends Request> requests) {
    return requests.stream()
        .filter(Request.ForSubject.class::isInstance)
        .map(request -> ((Request.ForSubject) request).subject())
        .toList();
  }

  private Answer askFormer(Request request, String afterLastPage) {
    if (request instanceof Request.ListJobs list && list.cause() == 0) {
      Answer.JobViews page = former.list(list.from(list.cursor().replace(FORMER_CURSOR, "")));
      return new Answer.JobViews(
          page.jobs(), page.next().isEmpty() ? afterLastPage : FORMER_CURSOR + page.next());
    }
    return former.answer(request);
  }

  private static Answer sum(Answer.Condition old, Answer.Condition adopted) {
    return new Answer.Condition(
        adopted.time(),
        adopted.paused(),
        Stream.of(Status.values())
            .collect(Collectors.toMap(
                status -> status, status -> old.count(status) + adopted.count(status))),
        adopted.oldestWaiting() == 0 ? old.oldestWaiting() : adopted.oldestWaiting(),
        Math.max(old.lastGrant(), adopted.lastGrant()),
        adopted.nextStart(),
        adopted.permits(),
        adopted.hasTaker(),
        adopted.hasChangedLimits());
  }

  /** Reads all pages. A job that is adopted meanwhile is on two of them. */
  Stream<Subject> jobs(Status status) {
    Set<Subject> earlier = new HashSet<>();
    Function<String, Answer.JobViews> pages =
        cursor -> (Answer.JobViews) ask(new Request.ListJobs(status, cursor, EntityQuery.MAX_SIZE));
    return Stream.of("")
        .flatMap(first -> Stream.iterate(
            pages.apply(first),
            Objects::nonNull,
            page -> page.next().isEmpty() ? null : pages.apply(page.next())))
        .flatMap(page -> {
          boolean isFormer =
              page.next().startsWith(FORMER_CURSOR) || page.next().equals(OWNER_CURSOR);
          return page.jobs().stream()
              .map(Answer.JobView::job)
              .filter(job -> isFormer ? earlier.add(job) : !earlier.contains(job));
        });
  }

  /** So no job that a pause or a cancellation concerns begins after it has returned. */
  private void recall(List<Answer> answers) {
    List<String> workers = answers.stream()
        .flatMap(
            answer -> answer instanceof Answer.Done done ? done.nodes().stream() : Stream.empty())
        .distinct()
        .toList();
    for (String worker : workers) {
      try {
        JobWorker.on(supervisor, worker).within(RECALL).run(each -> each.recall(name()));
      } catch (SupervisedException silent) {
        // The owner tells it too.
      }
    }
  }

  /** Runs a read on another thread if this one has a unit of work, which would otherwise lock what it reads. */
  <V> V outsideUnit(Supplier<V> read) {
    if (!supervisor.isInUnitOfWork()) {
      return read.get();
    }
    FutureTask<V> task = new FutureTask<>(read::get);
    node.callbacks().execute(task);
    try {
      return task.get();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw Messages.interrupted(name());
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(failed);
    }
  }

  /** Completes on a supervisor thread, with the last view of the subject or {@code UNKNOWN}. Completing it ends the wait. */
  CompletableFuture<Answer> awaitEnd(Subject subject, Duration timeout) {
    CompletableFuture<Answer> end = new CompletableFuture<>();
    CompletableFuture<Answer> result = new CompletableFuture<>();
    var _ = end.orTimeout(
            Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 4),
            TimeUnit.NANOSECONDS)
        .whenCompleteAsync(
            (answer, failure) -> complete(result, answer, failure), node.callbacks());
    var _ = result.whenComplete((_, _) -> end.cancel(false));
    if (migrated != null && isMigrated()) {
      follow(link.awaitEnd(subject), end);
    } else {
      node.callbacks().execute(() -> awaitInAnyFormat(subject, timeout, end));
    }
    return result;
  }

  private void awaitInAnyFormat(Subject subject, Duration timeout, CompletableFuture<Answer> end) {
    try {
      Format format = format();
      if (format == Format.EARLIER) {
        CompletableFuture<?> wait = former.awaitEnd(subject, timeout);
        var _ = end.whenComplete((_, _) -> wait.cancel(false));
        var _ = wait.whenCompleteAsync(
            (_, failure) -> afterFormerWait(subject, timeout, end, failure), node.callbacks());
        return;
      } else if (format == Format.MIGRATING) {
        migration().adopt(List.of(subject));
      }
      follow(link.awaitEnd(subject), end);
    } catch (RuntimeException failed) {
      awaitAgain(subject, timeout, end);
    }
  }

  private void afterFormerWait(
      Subject subject,
      Duration timeout,
      CompletableFuture<Answer> end,
      @Nullable Throwable failure) {
    try {
      boolean absent = failure != null
          && Failures.withCauses(failure).anyMatch(NoSuchChildException.class::isInstance);
      Answer last =
          failure == null ? former.lastView(subject) : absent ? Answer.Plain.UNKNOWN : null;
      if (last == null || isUpgraded()) {
        awaitAgain(subject, timeout, end);
      } else {
        end.complete(last);
      }
    } catch (RuntimeException failed) {
      awaitAgain(subject, timeout, end);
    }
  }

  /** A wait outlasts an outage, and the move of its subject. */
  private void awaitAgain(Subject subject, Duration timeout, CompletableFuture<Answer> end) {
    if (!end.isDone()) {
      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, node.callbacks())
          .execute(() -> awaitInAnyFormat(subject, timeout, end));
    }
  }

  private static void follow(CompletableFuture<Answer> source, CompletableFuture<Answer> target) {
    var _ = source.whenComplete((answer, failure) -> complete(target, answer, failure));
    var _ = target.whenComplete((_, _) -> source.cancel(false));
  }

  private static void complete(
      CompletableFuture<Answer> target, @Nullable Answer answer, @Nullable Throwable failure) {
    var _ = failure == null ? target.complete(answer) : target.completeExceptionally(failure);
  }
}
