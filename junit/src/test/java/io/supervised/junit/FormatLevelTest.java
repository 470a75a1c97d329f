package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Child;
import io.supervised.junit.DurableEventsTest.History;
import io.supervised.junit.DurableEventsTest.Parcel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Features that a node of the previous release would not understand. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Parcel.class, History.class},
    settings = {
      "supervised.call.deadline=1m",
      "supervised.segments=16",
      "supervised.cluster.format-level=3"
    })
class FormatLevelTest {

  @Test
  void watches_and_durable_events_are_refused_below_level_4(TestCluster cluster) {
    Child<Parcel> parcel = cluster.node(0).supervisor().entities(Parcel.class).child("early");

    assertThatThrownBy(() -> parcel.watch(Parcel::scans)).hasMessageContaining("SUPV07802");
    assertThatThrownBy(() -> parcel.run(Parcel::scan)).hasMessageContaining("SUPV07822");
    assertThat(parcel.proxy().scans()).isZero();
  }
}
