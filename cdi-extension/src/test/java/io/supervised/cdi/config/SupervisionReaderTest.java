package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Supervised;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.Policies;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.executor.ServerExecutor;
import io.supervised.engine.child.executor.ThreadKind;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.segment.RestartBackoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupervisionReaderTest {

  private static final BeanPolicy ANNOTATED = new BeanPolicy(
      Restart.TEMPORARY,
      new RestartLimit(7, Duration.ofMinutes(1)),
      Optional.of(Duration.ofSeconds(2)),
      Set.of(IllegalArgumentException.class),
      Optional.empty(),
      RebalanceRule.WHEN_IDLE,
      Optional.empty(),
      NodeLabels.NONE);

  private static final Executor ANY = Runnable::run;

  private final Map<String, String> values = new HashMap<>();
  private final ConfigReader reader = TestSettings.reader(values);

  @Test
  void without_any_value_a_node_and_a_bean_have_the_defaults() {
    assertThat(reader.node().supervision()).isEqualTo(SupervisionOptions.defaults());
    assertThat(reader.policy("cart", Object.class, BeanPolicy.DEFAULT, false))
        .isEqualTo(BeanPolicy.DEFAULT);
    assertThat(reader.policy("cart", Object.class, ANNOTATED, true)).isEqualTo(ANNOTATED);
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void every_key_of_the_node_is_read() {
    values.put("supervised.restart.backoff-min", "PT0.05S");
    values.put("supervised.restart.backoff-max", "PT1M");
    values.put("supervised.call.stuck-after", "off");
    values.put("supervised.call.abandon-after", "PT2M");
    values.put("supervised.threads", "platform");
    values.put("supervised.names.remember-ended", "PT1H");
    values.put("supervised.memory.limit", "90%");
    assertThat(reader.node().supervision())
        .isEqualTo(new SupervisionOptions(
            new RestartBackoff(Duration.ofMillis(50), Duration.ofMinutes(1)),
            new StuckCallLimits(Optional.empty(), Optional.of(Duration.ofMinutes(2))),
            ThreadKind.PLATFORM,
            Optional.empty(),
            SupervisionOptions.DEFAULT_MAX_STATE,
            Duration.ofHours(1),
            90));
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void the_memory_guard_can_be_switched_off() {
    values.put("supervised.memory.limit", "off");
    assertThat(reader.node().supervision().memoryLimit())
        .isEqualTo(SupervisionOptions.NO_MEMORY_LIMIT);
  }

  @Test
  void an_executor_is_looked_up_by_its_name() {
    values.put("supervised.executor", "java:comp/Threads");
    values.put("supervised.threads", "platform");
    ConfigReader looking = TestSettings.reader(values, name -> new ServerExecutor(name, ANY, ANY));
    assertThat(looking.node().supervision().serverExecutor())
        .contains(new ServerExecutor("java:comp/Threads", ANY, ANY));
    assertThat(looking.node().supervision().threads()).isEqualTo(ThreadKind.PLATFORM);
    assertThat(looking.problems()).isEmpty();
  }

  @Test
  void a_key_of_the_bean_comes_before_the_annotation_and_that_before_the_default_for_all() {
    values.put("supervised.defaults.restart", "transient");
    values.put("supervised.defaults.max-restarts", "unlimited");
    values.put("supervised.defaults.restart-window", "PT10S");
    values.put("supervised.defaults.shutdown-timeout", "PT3S");
    RestartLimit usual = new RestartLimit(Supervised.UNLIMITED, Duration.ofSeconds(10));
    assertThat(reader.policy("silent", Object.class, BeanPolicy.DEFAULT, false))
        .isEqualTo(new BeanPolicy(
            Restart.TRANSIENT,
            usual,
            Optional.of(Duration.ofSeconds(3)),
            Set.of(),
            Optional.empty(),
            RebalanceRule.WHEN_IDLE,
            Optional.empty(),
            NodeLabels.NONE));
    assertThat(reader.policy("annotated", Object.class, ANNOTATED, true)).isEqualTo(ANNOTATED);
    values.put("supervised.bean.cart.restart", "permanent");
    values.put("supervised.bean.cart.max-restarts", "0");
    values.put("supervised.bean.cart.restart-window", "PT1S");
    values.put("supervised.bean.cart.shutdown-timeout", "PT4S");
    assertThat(reader.policy("cart", Object.class, ANNOTATED, true))
        .isEqualTo(new BeanPolicy(
            Restart.PERMANENT,
            new RestartLimit(0, Duration.ofSeconds(1)),
            Optional.of(Duration.ofSeconds(4)),
            ANNOTATED.keepOn(),
            Optional.empty(),
            RebalanceRule.WHEN_IDLE,
            Optional.empty(),
            NodeLabels.NONE));
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void there_is_no_limit_to_restarts_unless_somebody_gives_one_or_a_window_for_one() {
    assertThat(mostRestarts(false)).isEqualTo(Supervised.UNLIMITED);
    values.put("supervised.bean.cart.restart-window", "PT1M");
    assertThat(mostRestarts(false)).isEqualTo(3);
    values.put("supervised.defaults.max-restarts", "5");
    assertThat(mostRestarts(false)).isEqualTo(5);
    assertThat(mostRestarts(true)).isEqualTo(Supervised.UNLIMITED);
  }

  /** Of a bean whose annotation says that there is no limit, or nothing. */
  private int mostRestarts(boolean annotated) {
    return reader
        .policy("cart", Object.class, BeanPolicy.DEFAULT, annotated)
        .limit()
        .maxRestarts();
  }

  @ParameterizedTest
  @CsvSource({
    "when-idle, PT0S, PT0S",
    "when-idle, never, never",
    "PT10M, PT0S, PT10M",
    "never, PT0S, never",
  })
  void the_rule_for_moves_is_that_of_the_annotation_unless_it_says_nothing(
      String annotated, String usual, String result) {
    values.put("supervised.defaults.rebalance", usual);
    BeanPolicy policy = Policies.withRebalance(BeanPolicy.DEFAULT, rule(annotated));
    assertThat(reader.policy("cart", Object.class, policy, false).rebalance())
        .isEqualTo(rule(result));
    values.put("supervised.bean.cart.rebalance", "WHEN_IDLE");
    assertThat(reader.policy("cart", Object.class, policy, false).rebalance())
        .isEqualTo(RebalanceRule.WHEN_IDLE);
    assertThat(reader.problems()).isEmpty();
  }

  private static RebalanceRule rule(String text) {
    return RebalanceRule.parse(text).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "supervised.bean.cart.rebalance, PT-1S",
    "supervised.defaults.rebalance, later",
    "supervised.bean.cart.restart, always",
    "supervised.bean.cart.max-restarts, 1001",
    "supervised.bean.cart.max-restarts, -1",
    "supervised.bean.cart.restart-window, PT0S",
    "supervised.bean.cart.shutdown-timeout, P400D",
    "supervised.defaults.restart, never",
    "supervised.defaults.shutdown-timeout, soon",
    "supervised.restart.backoff-min, PT0S",
    "supervised.restart.backoff-min, 20s",
    "supervised.memory.limit, 0.9",
    "supervised.memory.limit, 100%",
    "supervised.restart.backoff-max, P2D",
    "supervised.call.stuck-after, never",
    "supervised.call.abandon-after, PT-1S",
    "supervised.threads, green",
    "supervised.executor, java:comp/None",
  })
  void a_value_that_makes_no_sense_is_reported_with_its_key(String key, String value) {
    values.put(key, value);
    reader.node();
    reader.policy("cart", Object.class, BeanPolicy.DEFAULT, false);
    assertThat(reader.problems()).singleElement().asString().contains(key, value);
  }
}
