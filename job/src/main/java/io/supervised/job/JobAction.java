package io.supervised.job;

import io.supervised.job.core.Answer;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.core.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

/** What an operator can do to a job. */
enum JobAction {
  START,
  CANCEL,
  RETRY,
  DELETE;

  /** Throws {@link IllegalArgumentException} for any other text. */
  static JobAction named(String label) {
    return Stream.of(values())
        .filter(action -> action.label().equals(label))
        .findAny()
        .orElseThrow(() -> Messages.unknownChoice(
            "action", label, Stream.of(values()).map(JobAction::label).toList()));
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The labels of those that a job offers. */
  static List<String> offeredBy(Answer.JobView job) {
    return Stream.of(values())
        .filter(action -> action.appliesTo(job.status())
            && (action != RETRY || job.retryable())
            && (action != DELETE || !job.job().isInBatch()))
        .map(JobAction::label)
        .toList();
  }

  /** Throws {@link IllegalArgumentException} unless a job with that status can offer it. */
  void check(JobStatus status) {
    if (!appliesTo(status.toCore())) {
      throw Messages.actionForOtherStatus(
          label(),
          status.label(),
          Stream.of(JobStatus.values())
              .filter(each -> appliesTo(each.toCore()))
              .map(JobStatus::label)
              .toList());
    }
  }

  private boolean appliesTo(Status status) {
    return switch (this) {
      case START -> status == Status.SCHEDULED;
      case CANCEL -> !status.isFinal();
      case RETRY -> status == Status.FAILED || status == Status.CANCELLED;
      case DELETE -> status.isFinal();
    };
  }

  Request on(Subject job) {
    String id = UUID.randomUUID().toString();
    return this == START
        ? new Request.Move(job, Protocol.timeOf(Instant.EPOCH), id)
        : new Request.Command(job, Request.Action.valueOf(name()), id);
  }
}
