package io.supervised.job.owner;

import io.supervised.job.core.Answer;
import io.supervised.job.core.Reply;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The waits of one node for the ends of a queue's jobs and batches. Thread-safe. */
final class Waits {

  private final Function<Request, CompletableFuture<Answer>> link;
  private final Map<Subject, Set<CompletableFuture<Answer>>> bySubject = new ConcurrentHashMap<>();

  /** Of the machine that knows the watches; null if some may be lost. */
  private @Nullable Long epoch;

  Waits(Function<Request, CompletableFuture<Answer>> link) {
    this.link = link;
  }

  /** Completes on the thread of the link, with the last view or {@code UNKNOWN}. Completing it ends the wait. */
  @SuppressWarnings("UndefinedEquals") // by identity
  CompletableFuture<Answer> add(Subject subject) {
    CompletableFuture<Answer> end = new CompletableFuture<>();
    bySubject.compute(subject, (_, others) -> {
      Set<CompletableFuture<Answer>> all = others == null ? ConcurrentHashMap.newKeySet() : others;
      all.add(end);
      return all;
    });
    var _ = end.whenComplete((_, _) -> bySubject.computeIfPresent(subject, (_, all) -> {
      all.remove(end);
      return all.isEmpty() ? null : all;
    }));
    look(subject, List.of(end));
    return end;
  }

  /** A wait that begins later must not get this answer, which may be from before a retry. */
  private void look(Subject subject, List<CompletableFuture<Answer>> waits) {
    if (waits.isEmpty()) {
      return;
    }
    CompletableFuture<Answer> look = link.apply(new Request.Look(subject, true));
    var _ = look.whenComplete((answer, failure) -> {
      if (failure != null) {
        waits.forEach(each -> each.completeExceptionally(failure));
      } else if (isFinal(answer)) {
        waits.forEach(each -> each.complete(answer));
      }
    });
    var _ = CompletableFuture.allOf(waits.toArray(CompletableFuture[]::new))
        .whenComplete((_, _) -> look.cancel(false));
  }

  private static boolean isFinal(Answer answer) {
    return switch (answer) {
      case Answer.JobView job -> job.status().isFinal();
      case Answer.BatchView batch -> batch.isDone();
      default -> true;
    };
  }

  /** Only the thread of the link calls this and {@link #replyLost}. */
  void replied(Reply reply) {
    boolean forgotten = epoch == null || epoch != reply.epoch();
    epoch = reply.epoch();
    for (Subject subject : forgotten ? List.copyOf(bySubject.keySet()) : reply.ended()) {
      look(subject, List.copyOf(bySubject.getOrDefault(subject, Set.of())));
    }
  }

  void replyLost() {
    epoch = null;
  }

  boolean needsExchange() {
    return epoch == null && !bySubject.isEmpty();
  }

  void failAll(Throwable failure) {
    bySubject.values().forEach(waits -> waits.forEach(each -> each.completeExceptionally(failure)));
  }
}
