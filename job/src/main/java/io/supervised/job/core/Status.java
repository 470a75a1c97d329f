package io.supervised.job.core;

import java.util.List;

/** The status of a job. */
public enum Status {
  SCHEDULED(0),
  WAITING(1),
  /** It is not stored, but follows from a permit. */
  RUNNING(2),
  SUCCEEDED(3),
  FAILED(4),
  CANCELLED(5);

  static final List<Status> ALL = List.of(values());
  static final List<Status> FINAL = List.of(SUCCEEDED, FAILED, CANCELLED);

  /** The stored form, and its index in {@link #ALL}. */
  final int code;

  Status(int code) {
    this.code = code;
  }

  public boolean isFinal() {
    return code >= SUCCEEDED.code;
  }
}
