package $package;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.supervised.Entities;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import org.junit.jupiter.api.Test;

/** Runs on three nodes in this JVM, without a server. */
@SupervisedCluster
class AccountTest {

  @Test
  void keeps_the_committed_balance_when_its_node_is_killed(TestCluster cluster) {
    Account account = accounts(cluster.node(0)).get("ada");
    account.book(100);
    assertThrows(OverdrawnException.class, () -> account.book(-500));

    TestNode host = cluster.nodeOf("account/ada");
    host.kill();

    assertEquals(70, accounts(cluster.another(host)).get("ada").book(-30));
  }

  private static Entities<Account> accounts(TestNode node) {
    return node.supervisor().entities(Account.class);
  }
}
