package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.replica.DirectWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nodes")
@Tag("gate")
class DirectWritesOnGridTest {
  private final List<NodePorts> endpoints = FreeEndpoints.draw(3);
  private final List<TestGrid> grids = new ArrayList<>();

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_direct_write_survives_a_late_write_of_the_grid_and_reaches_a_new_owner(boolean partitioned)
      throws Exception {
    DirectWrites holder = start(partitioned);
    start(partitioned);
    String key = RegistryKey.stateOf("order");
    byte[] older = TestEntries.state(1, 1, new byte[] {1});
    byte[] newer = TestEntries.state(1, 2, new byte[] {2});
    grids.get(0).cache().put(key, older);

    CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
    assertThat(holder.write(key, newer, confirmed::complete)).isTrue();
    assertThat(confirmed).succeedsWithin(SOON).isEqualTo(true);
    grids.get(1).cache().put(key, older);
    start(partitioned);

    assertThat(grids)
        .allSatisfy(grid -> assertThat(TestGrid.map(grid.cache()).getLocal(key)).isEqualTo(newer));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_entry_survives_a_late_write_and_a_late_removal_of_its_predecessor(boolean partitioned)
      throws Exception {
    DirectWrites holder = start(partitioned);
    start(partitioned);
    byte[] ended = EntryCodec.of(TestEntries.ended(1, 1));
    byte[] started = EntryCodec.of(TestEntries.started(2, 2));
    CompletableFuture<Boolean> written = new CompletableFuture<>();

    assertThat(holder.write("order", started, written::complete)).isTrue();
    assertThat(written).succeedsWithin(SOON).isEqualTo(true);
    grids.get(1).cache().put("order", ended);

    assertThat(holder.remove("order", ended)).succeedsWithin(SOON).isEqualTo(false);
    assertThat(grids)
        .allSatisfy(
            grid -> assertThat(TestGrid.map(grid.cache()).getLocal("order")).isEqualTo(started));
    assertThat(holder.remove("order", started)).succeedsWithin(SOON).isEqualTo(true);
    assertThat(grids)
        .allSatisfy(
            grid -> assertThat(TestGrid.map(grid.cache()).getLocal("order")).isNull());
  }

  private DirectWrites start(boolean partitioned) throws Exception {
    TestGrid grid = new TestGrid(endpoints.get(grids.size()), endpoints, partitioned);
    grids.add(grid);
    DirectWrites writes = grid.channel()
        .openFrames(
            "/states",
            frames -> new DirectWrites(
                grid.member().data(),
                Set::of,
                frames,
                (millis, task) -> {},
                Runnable::run,
                () -> {}));

    new ContainerReplica(grid.cache(), Optional.empty(), writes).attach();
    await()
        .atMost(SOON)
        .until(() -> grids.stream().allMatch(each -> each.isBalancedOver(grids.size())));
    return writes;
  }
}
