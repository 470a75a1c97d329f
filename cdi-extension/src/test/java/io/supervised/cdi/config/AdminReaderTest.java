package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdminReaderTest {

  private static final String TOKEN = "sixteen-or-more-of-them";

  private List<String> problems = List.of();

  private AdminOptions read(Map<String, String> settings) {
    Keys keys = new Keys(new TestSettings(settings));
    AdminOptions read = new AdminReader(keys).admin();
    problems = keys.problems();
    return read;
  }

  @Test
  void there_is_no_endpoint_unless_a_port_is_given() {
    assertThat(read(Map.of()).isEnabled()).isFalse();
    assertThat(read(Map.of("supervised.admin.port", "17700")))
        .isEqualTo(new AdminOptions(17700, "127.0.0.1", Optional.empty(), false));
    assertThat(problems).isEmpty();
  }

  @Test
  void other_machines_reach_it_only_with_a_token() {
    Map<String, String> open =
        Map.of("supervised.admin.port", "17700", "supervised.admin.address", "0.0.0.0");
    read(open);
    assertThat(problems)
        .singleElement()
        .asString()
        .contains("supervised.admin.token", "supervised.admin.address=0.0.0.0");
    Map<String, String> safe = new HashMap<>(open);
    safe.put("supervised.admin.token", TOKEN);
    assertThat(read(safe).token()).contains(TOKEN);
    assertThat(problems).isEmpty();
  }

  @Test
  void secrets_are_not_shown() {
    Map<String, String> given = Map.of(
        "supervised.admin.port",
        "17700",
        "supervised.admin.token",
        TOKEN,
        "supervised.transport.secret",
        "another secret",
        "SUPERVISED_TRANSPORT_SECRET",
        "another secret",
        "supervised.transport.tls.key-store-password",
        "a password",
        "supervised.transport.sekret",
        "a mistyped key",
        "supervised.bean.cart.instances",
        "3",
        "other.key",
        "of somebody else");
    ConfigReader reader = TestSettings.reader(new TestSettings(given));
    Configuration node = reader.node();
    reader.instances("cart", Object.class, 1);
    assertThat(reader.withSettings(node).admin().configured())
        .hasSize(7)
        .extracting(Setting::value)
        .containsOnly("17700", "3", "(secret)", "(unknown key)");
  }

  @Test
  void what_can_not_be_is_said() {
    read(Map.of(
        "supervised.admin.port", "80",
        "supervised.admin.token", "short",
        "supervised.admin.address", "no such host",
        "supervised.health.quorum", "maybe"));
    assertThat(problems).hasSize(4);
  }
}
