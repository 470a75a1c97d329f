package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Child;
import io.supervised.junit.DurableEventsTest.History;
import io.supervised.junit.DurableEventsTest.Parcel;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A configuration that still holds the cluster at an obsolete format level. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Parcel.class, History.class},
    settings = {"supervised.segments=16", "supervised.cluster.format-level=4"})
class FormatLevelTest {

  record Scans(int scans) {}

  @Test
  void the_features_of_later_levels_work(TestCluster cluster) {
    Child<Parcel> parcel = cluster.node(0).supervisor().entities(Parcel.class).child("early");

    CompletionStage<Integer> scanned =
        parcel.await(Parcel::scans, scans -> scans > 0, Duration.ofMinutes(1));
    parcel.run(Parcel::scan); // fires a durable event

    assertThat(scanned).succeedsWithin(SOON).isEqualTo(1);
    assertThat(cluster.node(0).supervisor().entities(Parcel.class).read("early", Scans.class))
        .contains(new Scans(1));
  }
}
