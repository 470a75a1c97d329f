package io.supervised.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.Forks;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each case fills the heap of a JVM that exits at its first {@link OutOfMemoryError}. */
@ResourceLock(value = Forks.LOCK, mode = ResourceAccessMode.READ)
@Tag("processes")
class HeapGaugeTest {

  private static final int CHUNK = 10_000;

  @ParameterizedTest
  @ValueSource(strings = {"Serial", "Parallel", "G1"})
  void live_objects_count(String collector) throws IOException {
    assertThat(isLow("live", collector, "-XX:-DisableExplicitGC")).isEqualTo("true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Serial", "Parallel", "G1"})
  void a_soft_cache_does_not_count(String collector) throws IOException {
    assertThat(isLow("soft", collector, "-XX:-DisableExplicitGC")).isEqualTo("false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Serial", "Parallel", "G1"})
  void garbage_does_not_count_where_explicit_collections_are_disabled(String collector)
      throws IOException {
    assertThat(isLow("garbage", collector, "-XX:+DisableExplicitGC")).isEqualTo("false");
  }

  private static String isLow(String content, String collector, String option) throws IOException {
    Process process = new ProcessBuilder(
            ProcessHandle.current().info().command().orElse("java"),
            "-Xms128m",
            "-Xmx128m",
            "-XX:+Use" + collector + "GC",
            "-XX:+ExitOnOutOfMemoryError",
            option,
            "-cp",
            System.getProperty("java.class.path"),
            HeapGaugeTest.class.getName(),
            content)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** Fills the heap beyond the limit of every collector, and prints the gauge's result. */
  public static void main(String[] arguments) {
    HeapGauge gauge = new HeapGauge();
    List<byte[]> live = new ArrayList<>();
    while (live.size() < 0.85 * Runtime.getRuntime().maxMemory() / CHUNK) {
      live.add(new byte[CHUNK]);
    }
    System.gc();
    SoftReference<Object> cache =
        new SoftReference<>(arguments[0].equals("soft") ? live.toArray() : null);
    if (!arguments[0].equals("live")) {
      live.clear();
    }
    try {
      System.out.print(gauge.isLow());
    } finally {
      Reference.reachabilityFence(live);
      Reference.reachabilityFence(cache);
    }
  }
}
