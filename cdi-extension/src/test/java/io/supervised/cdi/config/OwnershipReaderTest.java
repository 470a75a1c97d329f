package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a refused connection counts as the proof of a death. */
@Tag("proves:one-node")
class OwnershipReaderTest {

  private final Map<String, String> values = new HashMap<>();
  private final ConfigReader reader = TestSettings.reader(values);

  @Test
  void loopback_discovery_trusts_a_refusal() {
    assertThat(reader.node().ownership().trustsRefusals()).isTrue();
    assertThat(reader.problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      transport.hosts=127.0.0.1,127.0.0.2,127.0.0.3                 | false
      transport.hosts=127.0.0.1,127.0.0.2,127.0.0.3 takeover=fast   | true
      transport.data-source=shop                                    | false
      transport.data-source=shop takeover=fast                      | true
      transport.dns=localhost quorum.size=2                         | false
      transport.hosts=127.0.0.1,127.0.0.2 takeover=strict           | false
      transport.hosts=127.0.0.1,127.0.0.2 takeover=fast             | true
      transport.hosts=127.0.0.1,127.0.0.2 partition=available       | false
      transport.hosts=127.0.0.1,127.0.0.2 quorum.tie-breaker=jdbc   | false
      """)
  void any_other_discovery_trusts_it_only_on_request(String settings, boolean trusted) {
    set(settings);
    assertThat(reader.node().ownership().trustsRefusals()).isEqualTo(trusted);
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void two_hosts_without_a_tie_breaker_must_choose() {
    set("transport.hosts=127.0.0.1,127.0.0.2");
    reader.node();
    assertThat(reader.problems())
        .singleElement()
        .asString()
        .contains("SUPV00300", "supervised.takeover", "supervised.quorum.tie-breaker");
  }

  private void set(String settings) {
    values.put("supervised.transport.bind-address", "127.0.0.1");
    values.put("supervised.transport.secret", "only-for-the-test-of-the-reader");
    for (String setting : settings.split(" ", -1)) {
      String[] parts = setting.split("=", 2);
      values.put("supervised." + parts[0], parts[1]);
    }
  }
}
