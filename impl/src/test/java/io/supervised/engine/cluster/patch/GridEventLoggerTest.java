package io.supervised.engine.cluster.patch;

import static io.supervised.engine.cluster.GridPartitions.awaitCommonTopology;
import static io.supervised.engine.cluster.GridPartitions.split;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.cluster.TestGrid;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.testing.LogCapture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class GridEventLoggerTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);

  @Test
  void no_side_of_a_partition_reports_the_segments_of_the_other_as_lost() throws Exception {
    LogCapture log = new LogCapture("org.infinispan");
    try (TestGrid one = start(0);
        TestGrid other = start(1)) {
      awaitCommonTopology(List.of(one, other));

      split(List.of(one, other));

      assertThat(log.with("ISPN000313")).isEmpty();
    } finally {
      log.close();
    }
  }

  private TestGrid start(int number) throws Exception {
    return new TestGrid(
        endpoints.get(number),
        endpoints,
        usual -> usual.partitioned(new ReplicaOptions(1, Optional.empty())));
  }
}
