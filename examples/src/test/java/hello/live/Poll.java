package hello.live;

import io.supervised.ChildContext;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.event.ClusterWide;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;

@SupervisedEntity
public class Poll {

  /** The whole result. Of two results of a poll, the newer one has the greater version. */
  public record Result(String poll, long version, int yes, int no) {}

  @Inject
  ChildContext self;

  @Inject
  @ClusterWide
  Event<Result> changed;

  @Keep
  private long version;

  @Keep
  private int yes;

  @Keep
  private int no;

  public void vote(@IdempotencyKey String requestId, boolean agrees) {
    if (agrees) {
      yes++;
    } else {
      no++;
    }
    version++;
    changed.fire(result()); // leaves only after the call has committed
  }

  @ReadOnly
  public Result result() {
    return new Result(self.id(), version, yes, no);
  }
}
