package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.bean.OnDemand;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnDemandReaderTest {

  private static final Pattern ANY = Pattern.compile(".*");
  private static final Optional<Duration> HOUR = Optional.of(Duration.ofHours(1));
  private static final OnDemand ENDS =
      new OnDemand(ANY, HOUR, false, Integer.MAX_VALUE, Optional.empty(), Optional.empty());
  private static final OnDemand SLEEPS =
      new OnDemand(ANY, HOUR, true, Integer.MAX_VALUE, Optional.empty(), Optional.empty());

  private final Map<String, String> values = new HashMap<>();
  private final Keys keys = new Keys(new TestSettings(values));
  private final OnDemandReader reader = new OnDemandReader(keys);

  @Test
  void a_bean_is_as_annotated_unless_something_is_configured_for_it() {
    values.put("supervised.bean.other.expire-after", "PT2S");
    assertThat(reader.rules("cart", ENDS)).isEqualTo(ENDS);
    assertThat(reader.rules("cart", SLEEPS)).isEqualTo(SLEEPS);
  }

  @Test
  void a_key_changes_when_children_end() {
    values.put("supervised.bean.cart.expire-after", "PT2S");
    assertThat(reader.rules("cart", ENDS).idleTimeout()).contains(Duration.ofSeconds(2));
  }

  @Test
  void keys_change_when_children_sleep_and_how_many_are_awake() {
    values.put("supervised.bean.cart.passivate-after", "P1D");
    values.put("supervised.bean.cart.max-active", "500");
    assertThat(reader.rules("cart", SLEEPS))
        .isEqualTo(new OnDemand(
            ANY, Optional.of(Duration.ofDays(1)), true, 500, Optional.empty(), Optional.empty()));
  }

  @Test
  void whether_children_end_or_sleep_is_not_configured() {
    values.put("supervised.bean.cart.passivate-after", "PT2S");
    values.put("supervised.bean.cart.max-active", "500");
    assertThat(reader.rules("cart", ENDS)).isEqualTo(ENDS);
    OnDemand stays = new OnDemand(
        ANY, Optional.empty(), false, Integer.MAX_VALUE, Optional.empty(), Optional.empty());
    values.put("supervised.bean.cart.expire-after", "PT2S");
    assertThat(reader.rules("cart", stays)).isEqualTo(stays);
  }

  @ParameterizedTest
  @CsvSource({"passivate-after, PT0.5S", "passivate-after, P366D", "max-active, 0"})
  void a_value_out_of_bounds_is_reported_with_its_key(String key, String value) {
    values.put("supervised.bean.cart." + key, value);
    assertThat(reader.rules("cart", SLEEPS)).isEqualTo(SLEEPS);
    assertThat(keys.problems()).singleElement().asString().contains(key, value);
  }
}
