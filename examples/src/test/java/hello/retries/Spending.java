package hello.retries;

import io.supervised.CallCycleException;
import io.supervised.CallDeniedException;
import io.supervised.GivenUpException;
import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.WrongTypeException;
import java.util.concurrent.ThreadLocalRandom;

public final class Spending {

  public enum Outcome {
    SPENT,
    REFUSED,
    NOT_EXECUTED,
    UNKNOWN
  }

  private static final int ATTEMPTS = 3;

  private Spending() {}

  public static Outcome spend(Points account, String requestId, int points)
      throws InterruptedException {
    Outcome unanswered = Outcome.NOT_EXECUTED;
    for (int attempt = 1; ; attempt++) {
      try {
        account.spend(requestId, points); // the same key in every attempt
        return Outcome.SPENT;
      } catch (Points.NotEnough refused) {
        return Outcome.REFUSED; // the method ran and was rolled back
      } catch (OutcomeUnknownException maybeExecuted) {
        unanswered = Outcome.UNKNOWN; // stays so, even if later attempts are not executed
      } catch (IdempotencyConflictException
          | NoSuchChildException
          | WrongTypeException
          | CallDeniedException
          | CallCycleException
          | GivenUpException permanent) {
        throw permanent; // this attempt was not executed, and waiting does not help
      } catch (NotExecutedException temporary) {
        // No quorum, overload, a failed activation, an unavailable store or an expired deadline.
      }
      if (attempt == ATTEMPTS) {
        return unanswered;
      }
      Thread.sleep(ThreadLocalRandom.current().nextLong(50L << attempt)); // backoff with jitter
    }
  }
}
