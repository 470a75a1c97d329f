package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.TransactionalState;
import io.supervised.cdi.LogBook;
import io.supervised.cdi.definition.AnnotatedState;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A strict store does not protect the calls of a bean that has the default durability. */
class DurabilityWarningTest {

  @Supervised
  static class Undecided {
    @Keep
    int count;
  }

  @Supervised(durability = Durability.HANDOFF)
  static class Handoff {
    @Keep
    int count;
  }

  @Supervised(durability = Durability.EVERY)
  static class Periodic {
    @Keep
    int count;
  }

  @Supervised
  @TransactionalState
  static class Transactional {
    @Keep
    int count;
  }

  @Supervised
  static class Stateless {}

  private final Map<String, String> values =
      new HashMap<>(Map.of("supervised.store.on-failure", "REFUSE"));

  @Test
  void a_stateful_bean_whose_durability_was_never_chosen_gets_one_warning() {
    assertThat(warnings(Undecided.class)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(classes = {Handoff.class, Periodic.class, Transactional.class, Stateless.class})
  void other_beans_get_none(Class<?> bean) {
    assertThat(warnings(bean)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "supervised.bean.tally.durability, handoff",
    "supervised.defaults.durability, handoff",
    "supervised.store.on-failure, continue"
  })
  void a_choice_in_the_configuration_prevents_it(String key, String value) {
    values.put(key, value);
    assertThat(warnings(Undecided.class)).isZero();
  }

  private long warnings(Class<?> bean) {
    try (LogBook log = new LogBook()) {
      new AnnotatedState(
              bean, "tally", bean.getAnnotation(Supervised.class), TestSettings.reader(values))
          .rules(objection -> {});
      return log.lines().stream().filter(line -> line.contains("SUPV02819")).count();
    }
  }
}
