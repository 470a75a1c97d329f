package io.supervised.job.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that one node has to tell a queue. A node has one in flight, and repeats what no {@link Reply} has confirmed. Wire format.
 *
 * @param node its incarnation
 * @param report null if its worker has no news
 */
public record Exchange(
    String node, List<Request> requests, @Nullable Report report) {

  /**
   * The news of a worker.
   *
   * @param name that of its node
   * @param sequence increases with each report of the node
   *
   * @param limits null if it takes no jobs
   * @param received the greatest fence that it has got. A later permit was in a lost reply, or is from before its restart.
   * @param running how many attempts it runs at once, at most, until it gets the reply
   * @param ahead how many further jobs it wants, to run them after those
   */
  public record Report(
      String name,
      long sequence,

      @Nullable Limits limits,
      Traits traits,
      long received,
      int running,
      int ahead,
      List<Notice> notices) {}

  /**
   * What has become of a permit.
   *
   * @param delay until the next attempt
   */
  public record Notice(
      long fence,
      Event event,
      @Nullable Value result,
      @Nullable Failure failure,
      long delay) {

    public static Notice of(Reply.Grant grant, Event event) {
      return new Notice(grant.fence(), event, null, null, 0);
    }

    /** An estimate of its bytes. */
    public int weight() {
      return 100
          + (result == null ? 0 : result.bytes().length)
          + (failure == null ? 0 : failure.weight());
    }
  }

  /** All but the first two end the permit. */
  public enum Event {
    /** The handler begins; see {@link Reply.Grant#announced}. */
    BEGUN,
    /** The attempt has outlasted its {@linkplain Reply.Grant#probation probation}. */
    SURVIVED,
    /** The handler has not begun, so the job waits in its old place. */
    RETURNED,
    /** The node has ended the attempt, so the job waits in its old place. */
    STOPPED,
    /** The handler has postponed the job. With a failure, the node cannot read the input, so the job waits for another release. */
    POSTPONED,
    SUCCEEDED,
    /** It has used up an attempt, and another follows. */
    RETRIED,
    /** It has used up the last attempt. */
    EXHAUSTED,
    /** It has failed for a reason that lies in the job. */
    REJECTED,
    /** The handler has learned of the {@linkplain Reply.Grant#failure failure} of the job. */
    OBSERVED
  }
}
