package io.supervised.tck;

import static org.assertj.core.api.Assertions.assertThat;

/** The life cycle of entities, seen from two nodes. It leaves no entity behind. */
public final class EntityScenario {
  private static final String ID = "a/b #1@ü";

  private EntityScenario() {}

  public static void run(TckNode a, TckNode b) {
    assertThat(a.askEntities("punchIfExists " + ID)).isEqualTo("absent");
    assertThat(a.askEntities("delete " + ID)).isEqualTo("false");
    assertThat(b.askEntities("list")).startsWith("0:");

    assertThat(a.askEntities("punch " + ID)).isEqualTo(ID + "=1");
    assertThat(b.askEntities("fail " + ID)).isEqualTo("refused");
    assertThat(a.askEntities("mostPunched 0")).as("a query after a rollback").isEqualTo(ID + "=1");
    assertThat(b.askEntities("punchIfExists " + ID)).as("after a rollback").isEqualTo(ID + "=2");
    assertThat(a.askEntities("useVoucher " + ID))
        .as("the same id of another type")
        .isEqualTo("1");
    assertThat(a.askEntities("punchSeason")).isEqualTo("season=1");
    assertThat(b.askEntities("punch season")).isEqualTo("season=2");

    Eventually.holds(() -> assertThat(a.askEntities("isPassivated " + ID)).isEqualTo("true"));
    assertThat(a.askEntities("list")).isEqualTo("2: " + ID + ", season");
    assertThat(b.askEntities("mostPunched 1")).isEqualTo("season=2, " + ID + "=2");
    assertThat(a.askEntities("isPassivated " + ID))
        .as("after the listing and the query")
        .isEqualTo("true");
    assertThat(b.askEntities("punchIfExists " + ID)).isEqualTo(ID + "=3");

    assertThat(b.askEntities("delete " + ID)).isEqualTo("true");
    assertThat(a.askEntities("mostPunched 1"))
        .as("a query after the deletion")
        .isEqualTo("season=2");
    assertThat(a.askEntities("punch " + ID)).as("after the deletion").isEqualTo(ID + "=1");
    assertThat(a.askEntities("delete " + ID)).isEqualTo("true");
    assertThat(a.askEntities("delete season")).isEqualTo("true");
    Eventually.holds(
        () -> assertThat(b.askEntities("countVouchers")).as("after the expiry").isEqualTo("0"));
  }
}
