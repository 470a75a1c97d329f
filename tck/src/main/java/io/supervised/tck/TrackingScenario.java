package io.supervised.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** {@code await}, {@code watch} and durable events, seen from two nodes. It leaves no entity behind. */
public final class TrackingScenario {

  private TrackingScenario() {}

  public static void run(TckNode a, TckNode b) {
    List<TckNode> nodes = List.of(a, b);
    nodes.forEach(node -> assertThat(node.askTracking("follow home")).isEqualTo("done"));
    awaitAnswer(nodes, "watched", "depot");

    assertThat(a.askTracking("arrive border")).isEqualTo("done");
    awaitAnswer(nodes, "watched", "depot, border");
    assertThat(b.askTracking("arrive nowhere")).isEqualTo("lost");
    assertThat(a.askTracking("arrive unobserved")).startsWith("SUPV07820");
    assertThat(a.askTracking("fireAsync anywhere")).isEqualTo("failed");
    assertThat(b.askTracking("arrive home")).isEqualTo("done");
    awaitAnswer(nodes, "watched", "depot, border, home");
    awaitAnswer(nodes, "awaited", "home");

    assertThat(a.askTracking("delete")).isEqualTo("true");
    awaitAnswer(nodes, "watched", "depot, border, home, NoSuchChildException");
    Eventually.holds(() -> assertThat(a.askTracking("observed") + b.askTracking("observed"))
        .isEqualTo("border, customs:border, home"));
  }

  private static void awaitAnswer(List<TckNode> nodes, String question, String expected) {
    nodes.forEach(
        node -> Eventually.holds(() -> assertThat(node.askTracking(question)).isEqualTo(expected)));
  }
}
