package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.junit.SupervisedCluster;
import io.supervised.workflow.Payments.Order;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@SupervisedCluster(nodes = 1)
class CheckoutTest extends ScriptedRuns {

  @Test
  void the_guide_shows_this_checkout() throws IOException {
    String shown =
        Files.readString(Path.of("../docs/guides/workflows.md")).split("```(java)?\n", -1)[1];
    assertThat(shown.lines()).hasSizeBetween(20, 30);
    assertThat(Files.readString(Path.of("src/test/java/io/supervised/workflow/Checkout.java")))
        .containsIgnoringWhitespaces(shown);
  }

  @Test
  void a_run_starts_once_waits_passivated_and_expires_only_after_its_end() {
    WorkflowRun<Order, String> checkout = workflows.of(Checkout.class, "late");
    assertThat(checkout.history()).isEmpty();
    assertThat(checkout.start(new Order("late", "tea", 500))).isTrue();
    assertThat(checkout.start(new Order("late", "milk", 500))).isFalse();
    cluster.elapse(Duration.ofHours(71));
    assertThat(cluster.node(0).supervisor().isPassivated("checkout/late")).isTrue();
    assertThat(stocks.get("tea").available()).isEqualTo(9);

    cluster.elapse(Duration.ofHours(2));
    assertThatThrownBy(() -> resultOf(checkout)).hasRootCauseMessage("not shipped");
    assertThat(checkout.history().orElseThrow().operations())
        .extracting(History.Entry::name)
        .containsExactly("reserve", "charge", "shipment", "refund", "release");
    assertThat(stocks.get("tea").available()).isEqualTo(10);

    cluster.elapse(Duration.ofDays(31));
    assertThat(checkout.start(new Order("late", "tea", 500))).isTrue();
    checkout.signal(Checkout.SHIPPED, "parcel", "DHL 1");
    assertThat(resultOf(checkout)).isEqualTo("DHL 1");
    assertThat(Payments.CHARGES.get("late")).as("the keys of both runs").hasSize(2);
  }
}
