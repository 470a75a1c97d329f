package hello.live;

import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;

@SupervisedEntity
public class Poll {

  public record Result(int yes, int no) {}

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
  }

  @ReadOnly
  public Result result() {
    return new Result(yes, no);
  }
}
