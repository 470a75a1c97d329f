package hello.shipping;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;

@SupervisedEntity
public class Parcel {

  public enum Status {
    NEW,
    WAITING,
    LABELLED,
    FAILED
  }

  /** The detail is the tracking number, or the reason for a failure. */
  public record Progress(Status status, String detail) {}

  @Inject
  ChildContext self;

  @Inject
  Entities<LabelJob> jobs;

  @Keep
  private Progress progress = new Progress(Status.NEW, "");

  /** Returns without waiting for the carrier. A repeated call changes nothing. */
  public void ship(String address) {
    if (progress.status() == Status.NEW) {
      progress = new Progress(Status.WAITING, "");
      self.sendReliably(jobs.child(self.id()), new LabelJob.Start(address));
    }
  }

  @Receive
  void finished(Progress result) {
    progress = result;
  }

  @ReadOnly
  public Progress progress() {
    return progress;
  }
}
