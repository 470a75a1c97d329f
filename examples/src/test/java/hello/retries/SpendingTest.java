package hello.retries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hello.retries.Spending.Outcome;
import io.supervised.IdempotencyConflictException;
import io.supervised.OutcomeUnknownException;
import io.supervised.QuorumLostException;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import org.junit.jupiter.api.Test;

@SupervisedCluster(nodes = 1, discovery = false, beans = Points.class)
class SpendingTest {

  @Test
  void a_repeated_request_spends_once(TestCluster cluster) throws InterruptedException {
    Points account = cluster.node(0).supervisor().entities(Points.class).get("ada");
    Points failing = new Points() {
      private int calls;

      @Override
      public void spend(String requestId, int points) throws NotEnough {
        if (++calls == 1) {
          account.spend(requestId, points);
          throw new OutcomeUnknownException("The reply was lost");
        }
        throw new QuorumLostException("This node is isolated");
      }
    };

    assertEquals(Outcome.UNKNOWN, Spending.spend(failing, "request-1", 60));
    assertEquals(Outcome.NOT_EXECUTED, Spending.spend(failing, "request-2", 60));

    assertEquals(Outcome.SPENT, Spending.spend(account, "request-1", 60));
    assertEquals(Outcome.REFUSED, Spending.spend(account, "request-2", 60));
    assertThrows(IdempotencyConflictException.class, () -> Spending.spend(account, "request-1", 5));
    assertEquals(40, account.balance());
  }
}
