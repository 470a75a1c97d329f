package io.supervised.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** The application's cluster-wide events, seen from two nodes. It leaves no entity behind. */
public final class EventScenario {

  private EventScenario() {}

  public static void run(TckNode a, TckNode b) {
    for (String command : List.of("fire 1", "sport 2", "digest 3")) {
      assertThat(a.askEvents(command)).isEqualTo("done");
    }
    assertThat(a.askEvents("unserializable")).isEqualTo("refused");
    assertThat(a.askEvents("async 4")).isEqualTo("failed");
    assertThat(a.askEvents("fire 5")).isEqualTo("done");
    awaitAndClear("1, 2, sport:2, digest:3, 5", a, b);

    assertThat(a.askEvents("report a")).isEqualTo("done");
    assertThat(b.askEvents("reportAndFail b")).isEqualTo("failed");
    assertThat(a.askEvents("reportLaterAndFail c")).isEqualTo("failed");
    assertThat(b.askEvents("report d")).isEqualTo("done");
    awaitAndClear("a1, d2", a, b);
    assertThat(a.askEvents("dismiss")).isEqualTo("done");
  }

  private static void awaitAndClear(String expected, TckNode... nodes) {
    for (TckNode node : nodes) {
      Eventually.holds(() -> assertThat(node.askEvents("received")).isEqualTo(expected));
      assertThat(node.askEvents("clear")).isEqualTo("done");
    }
  }
}
