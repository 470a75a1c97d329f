package io.supervised.engine.cluster;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.peer.FreePlaces;
import io.supervised.engine.peer.NodePorts;
import io.supervised.engine.registry.TestFrames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.infinispan.Cache;
import org.infinispan.context.Flag;
import org.infinispan.distribution.DistributionManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a write finds in a real data grid. */
class CacheMapTest {

  private static final int LARGE = 100_000;
  private static final byte[] FORMER = bytes("former");
  private static final byte[] LAST = bytes("last");
  private static final byte[] NEXT = bytes("next");

  private final List<TestGrid> grids = new ArrayList<>();

  @BeforeEach
  void start_two_grids() throws Exception {
    List<NodePorts> places = FreePlaces.draw(2);
    for (NodePorts place : places) {
      TestGrid grid = new TestGrid(place, places, false);
      grid.channel().raw().getProtocolStack().getTransport().enableStats(true);
      grids.add(grid);
    }
    // a topology change makes Infinispan reject a batch, and state transfer adds to the traffic
    await().atMost(SOON).until(() -> grids.stream().allMatch(grid -> grid.isBalancedOver(2)));
  }

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  @Test
  void a_write_that_expects_what_the_owner_no_longer_has_is_told_what_it_has() throws Exception {
    Cache<String, byte[]> here = grids.get(0).cache();
    String key = ownedElsewhere(here);
    here.put(key, LAST);
    here.getAdvancedCache().withFlags(Flag.CACHE_MODE_LOCAL).put(key, FORMER);
    CacheMap map = TestGrid.map(here);
    assertThat(map.get(key)).isEqualTo(FORMER);
    assertThat(replace(map, key, FORMER))
        .hasValueSatisfying(found -> assertThat(found).isEqualTo(LAST));
    assertThat(replace(map, key, LAST)).isEmpty();
    assertThat(grids).allSatisfy(grid -> assertThat(grid.cache().get(key)).isEqualTo(NEXT));
  }

  @Test
  void of_a_large_entry_that_has_changed_in_a_place_that_place_travels() throws Exception {
    byte[] last = large();
    byte[] next = changed(last);
    grids.get(0).cache().put("child", last);
    long before = sent();
    assertThat(replace(TestGrid.map(grids.get(0).cache()), "child", last, next)).isEmpty();
    assertThat(sent() - before).isBetween(1L, LARGE / 10L);
    assertThat(grids).allSatisfy(grid -> assertThat(here(grid).get("child")).isEqualTo(next));
  }

  @Test
  void a_member_that_has_missed_a_write_gets_the_whole_of_the_next_one() throws Exception {
    byte[] last = large();
    byte[] next = changed(last);
    grids.get(0).cache().put("child", last);
    TestGrid backup = grids.stream()
        .filter(grid -> !isOwned(grid.cache(), "child"))
        .findFirst()
        .orElseThrow();
    here(backup).put("child", FORMER);
    CacheMap map = TestGrid.map(grids.get(0).cache());
    byte[] found = replace(map, "child", last, next).orElse(next);
    assertThat(found).as("written, but not everywhere").isEqualTo(next);
    assertThat(replace(map, "child", found, next)).isEmpty();
    assertThat(here(backup).get("child")).isEqualTo(next);
  }

  @Test
  void of_many_entries_each_member_keeps_the_newer_one() {
    List<String> names =
        IntStream.range(0, 50).mapToObj(number -> "child-" + number).toList();
    Map<String, byte[]> next = new HashMap<>();
    names.forEach(name -> next.put(name, TestFrames.running(2)));
    grids.get(1).cache().put("child-7", TestFrames.running(3));
    assertThat(TestGrid.map(grids.get(0).cache()).writeTogether(next))
        .hasSize(49)
        .doesNotContain("child-7");
    next.put("child-7", TestFrames.running(3));
    assertThat(grids)
        .allSatisfy(grid -> assertThat(names)
            .allSatisfy(name -> assertThat(here(grid).get(name)).isEqualTo(next.get(name))));
  }

  @Test
  void many_entries_cost_a_few_messages_and_who_watches_hears_of_each() {
    Map<String, byte[]> next = new HashMap<>();
    for (int number = 0; number < 50; number++) {
      next.put("child-" + number, TestFrames.running(1));
    }
    Set<String> heard = ConcurrentHashMap.newKeySet();
    TestGrid.map(grids.get(1).cache()).observe((key, entry) -> heard.add(key));
    long before = messages();
    TestGrid.map(grids.get(0).cache()).writeTogether(next);
    assertThat(messages() - before).isLessThan(next.size() / 2);
    await().atMost(SOON).until(() -> heard.equals(next.keySet()));
  }

  private long messages() {
    return grids.stream()
        .map(grid -> grid.channel().raw().getProtocolStack().getTransport())
        .mapToLong(transport -> transport.getMessageStats().getNumMsgsSent())
        .sum();
  }

  private long sent() {
    return grids.stream()
        .map(grid -> grid.channel().raw().getProtocolStack().getTransport())
        .mapToLong(transport -> transport.getMessageStats().getNumBytesSent())
        .sum();
  }

  /** What the node has itself. */
  private static Cache<String, byte[]> here(TestGrid grid) {
    return grid.cache().getAdvancedCache().withFlags(Flag.CACHE_MODE_LOCAL);
  }

  private static byte[] large() {
    byte[] bytes = new byte[LARGE];
    new Random(1).nextBytes(bytes);
    return bytes;
  }

  private static byte[] changed(byte[] last) {
    byte[] next = last.clone();
    next[LARGE / 2]++;
    return next;
  }

  private static Optional<byte[]> replace(CacheMap map, String key, byte[] expected)
      throws Exception {
    return replace(map, key, expected, NEXT);
  }

  private static Optional<byte[]> replace(CacheMap map, String key, byte[] expected, byte[] next)
      throws Exception {
    return map.replace(key, expected, next)
        .toCompletableFuture()
        .get(SOON.toSeconds(), TimeUnit.SECONDS);
  }

  private static String ownedElsewhere(Cache<String, byte[]> here) {
    return IntStream.range(0, TestGrid.SEGMENTS)
        .mapToObj(number -> "child-" + number)
        .filter(name -> !isOwned(here, name))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isOwned(Cache<String, byte[]> cache, String key) {
    DistributionManager owners = cache.getAdvancedCache().getDistributionManager();
    return owners.getCacheTopology().getDistribution(key).isPrimary();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
