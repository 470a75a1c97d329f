package io.supervised.engine.admin;

import static io.supervised.engine.admin.ShopCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.ShopCluster.Parcel;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Each test leaves no parked delivery behind. */
@Tag("nodes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ParkedSweepTest {

  private final ShopCluster cluster = new ShopCluster("parked-sweep-test");
  private final ClusterSupervisor asked = cluster.start("asked");
  private final ClusterSupervisor other = cluster.start("other");

  @BeforeAll
  void awaitBalance() {
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(asked, other)));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private Parcel parcel(String name) {
    return asked.child(Parcel.class, name).within(SOON).proxy();
  }

  /** Parks two reminders, and sets a third that is not due. */
  private void park(String name) {
    parcel(name).failWith("scanner offline");
    parcel(name).remind("expiry", Duration.ofDays(1));
    parcel(name).remind("pickup", Duration.ZERO);
    parcel(name).remind("delivery", Duration.ZERO);
    await().atMost(SOON).until(() -> command(asked, "deliveries", name).contains("\"parked\":2"));
    parcel(name).failWith("");
  }

  @Test
  void the_passivated_children_of_a_bean_are_retried_on_all_nodes() {
    List<String> names =
        IntStream.range(0, 12).mapToObj(each -> "parcel-a" + each).toList();
    names.forEach(this::park);
    await().atMost(SOON).until(() -> names.stream().allMatch(asked::isPassivated));

    assertThat(command(asked, "retry", "--bean=cart")).contains("\"deliveries\":0");
    assertThat(command(asked, "retry", "--bean=parcel"))
        .contains("\"complete\":true,\"deliveries\":24,\"children\":12")
        .doesNotContain("exit");

    for (String name : names) {
      await().atMost(SOON).until(() -> parcel(name).scans().size() == 2);
    }
  }

  @Test
  void only_the_parked_deliveries_of_the_selected_children_are_discarded() {
    park("parcel-b1");
    park("parcel-b2");

    assertThat(command(asked, "discard", "parcel-b1", "--parked"))
        .contains("\"deliveries\":2,\"children\":1");
    assertThat(command(asked, "deliveries", "parcel-b1")).contains("\"total\":1", "expiry");
    assertThat(command(asked, "deliveries", "parcel-b2")).contains("\"parked\":2");

    assertThat(command(other, "discard", "--all")).contains("\"deliveries\":2,\"children\":1");
    assertThat(command(asked, "deliveries", "parcel-b2")).contains("\"total\":1");
    assertThat(parcel("parcel-b2").scans()).isEmpty();
  }

  @Test
  void an_unclear_selection_is_refused() {
    assertThat(command(asked, "discard")).endsWith("exit 2");
    assertThat(command(asked, "discard", "parcel-1")).endsWith("exit 2");
    assertThat(command(asked, "discard", "--parked")).endsWith("exit 2");
    assertThat(command(asked, "discard", "parcel-1", "--all")).endsWith("exit 2");
    assertThat(command(asked, "discard", "--bean=")).contains("SUPV0").endsWith("exit 1");
    assertThat(command(asked, "discard", "--bean=parcl")).contains("SUPV02216");
    assertThat(command(asked, "discard", "parcel-none", "--parked")).contains("SUPV02200");
  }
}
