package io.supervised.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.cdi.SupervisedExtension;
import io.supervised.job.core.Limits;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.DefinitionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueueDefinitionTest {

  @JobQueue(concurrency = 500, rate = "5/s", timeout = "PT2M", backoff = "10s", maxBackoff = "1m")
  static class Valid {}

  @JobQueue(name = "a/b")
  static class Name {}

  @JobQueue(concurrency = 0)
  static class Concurrency {}

  @JobQueue(perNode = 1_001)
  static class PerNode {}

  @JobQueue(rate = "5")
  static class Rate {}

  @JobQueue(timeout = "10")
  static class Timeout {}

  @JobQueue(requiredLabels = "a,b")
  static class Labels {}

  @Test
  void it_reads_the_members() {
    QueueDefinition queue = configured(Valid.class, Map.of());

    assertThat(queue.name()).isEqualTo("valid");
    assertThat(queue.limits()).isEqualTo(new Limits(500, 200, JobQueue.UNLIMITED, 5, 1_000_000));
    assertThat(queue.timeout()).hasMinutes(2);
    assertThat(queue.backoff()).hasSeconds(10);
    assertThat(queue.maxBackoff()).hasMinutes(1);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Name.class,
        Concurrency.class,
        PerNode.class,
        Rate.class,
        Timeout.class,
        Labels.class
      })
  void it_refuses_an_invalid_member(Class<?> handler) {
    assertThatThrownBy(() -> configured(handler, Map.of())).hasMessageStartingWith("SUPV08900");
  }

  private static QueueDefinition configured(Class<?> handler, Map<String, String> settings) {
    return QueueDefinition.of(
        handler,
        key -> Optional.ofNullable(settings.get(key.replace("supervised.queue.valid.", ""))));
  }

  @Test
  void the_configuration_overrides_each_member() {
    Map<String, String> all = new HashMap<>(Map.of(
        "concurrency", "8",
        "per-node", "3",
        "per-key", "2",
        "rate", "7 per minute",
        "required-labels", "gpu, eu",
        "timeout", "1h",
        "max-attempts", "4",
        "backoff", "2s",
        "max-backoff", "3s",
        "capacity", "9"));
    all.putAll(Map.of("keep-order", "TRUE", "retention", "7d"));

    assertThat(configured(Valid.class, all))
        .isEqualTo(new QueueDefinition(
            Valid.class,
            "valid",
            new Limits(8, 3, 2, 7, 60_000_000),
            false,
            true,
            Set.of("gpu", "eu"),
            Duration.ofHours(1),
            4,
            Duration.ofSeconds(2),
            Duration.ofSeconds(3),
            9,
            Duration.ofDays(7)));
  }

  @Test
  void the_configuration_lifts_a_limit() {
    QueueDefinition queue = configured(
        Valid.class, Map.of("concurrency", "Unlimited", "rate", "off", "timeout", "OFF"));

    assertThat(queue.limits())
        .isEqualTo(new Limits(JobQueue.UNLIMITED, 10, JobQueue.UNLIMITED, 0, 0));
    assertThat(queue.timeout()).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "concurrency, 0",
    "capacity, 9999999999",
    "per-key, 2.5",
    "per-node, unlimited",
    "backoff, off",
    "timeout, 10",
    "rate, fast",
    "required-labels, a b"
  })
  void it_names_an_invalid_setting(String key, String value) {
    assertThatThrownBy(() -> configured(Valid.class, Map.of(key, value)))
        .hasMessageContainingAll("SUPV08929", "supervised.queue.valid." + key, "'" + value + "'");
  }

  private final List<String> problems = new ArrayList<>();
  private final QueueMembers members =
      new QueueMembers(Valid.class, "valid", _ -> Optional.empty(), problems::add);

  @ParameterizedTest
  @CsvSource({
    "1h30m, PT90M",
    "1h 30m, PT90M",
    "1.5s, PT1.5S",
    "10S, PT10S",
    "7D, P7D",
    "500MS, PT0.5S",
    "10 m, PT10M",
    "pt10m, PT10M",
    "365d, P365D"
  })
  void it_reads_the_durations_of_the_configuration(String text, Duration expected) {
    assertThat(members.duration("timeout", text)).isEqualTo(expected);
    assertThat(problems).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10 minutes", "10M", "0s", "366d", "-PT1S", "999999999999d", "${key}"})
  void it_quotes_an_invalid_duration(String text) {
    members.duration("timeout", text);

    assertThat(problems)
        .singleElement()
        .asString()
        .startsWith("SUPV08900")
        .contains("'" + text + "'");
  }

  @ParameterizedTest
  @CsvSource({
    "100/min, 100, PT1M",
    "100 / min, 100, PT1M",
    "100/MIN, 100, PT1M",
    "100/m, 100, PT1M",
    "100 per minute, 100, PT1M",
    "5/sec, 5, PT1S",
    "5/S, 5, PT1S",
    "5/PT2S, 5, PT2S",
    "5/500ms, 5, PT0.5S",
    "5/1.5ms, 5, PT0.0015S",
    "20/10 seconds, 20, PT10S",
    "1000/hour, 1000, PT1H",
    "1000/1h30m, 1000, PT90M",
    "1000/day, 1000, P1D",
    "1/365 days, 1, P365D"
  })
  void it_reads_a_rate_as_people_write_it(String text, int starts, Duration period) {
    assertThat(members.rate(text))
        .isEqualTo(new QueueDefinition.Rate(starts, period.toNanos() / 1_000));
    assertThat(problems).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"100", "100/M", "100/month", "0/s", "1.5/s", "1,000/h", "5/", "5/10", "5/0s", "/s"
      })
  void it_quotes_the_whole_of_an_invalid_rate(String text) {
    members.rate(text);

    assertThat(problems)
        .singleElement()
        .asString()
        .startsWith("SUPV08900")
        .contains("'" + text + "'");
  }

  @JobQueue(name = "valid", concurrency = 0, timeout = "soon")
  static class Twin extends Scripts.Scripted {}

  @Test
  void one_deployment_error_lists_all_mistakes() {
    SeContainerInitializer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(new SupervisedExtension())
        .addBeanClasses(Valid.class, Twin.class);

    assertThatThrownBy(() -> container.initialize().close())
        .isInstanceOf(DefinitionException.class)
        .hasMessageContainingAll("SUPV08900", "concurrency", "'soon'", "SUPV08901", "SUPV08902");
  }
}
