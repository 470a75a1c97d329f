package io.supervised.engine.core.member;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSettingsTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      2 of a:1,b:1            | 3 of a:1,b:1            | supervised.quorum.size is 2 of a:1,b:1 here and 3 of a:1,b:1 there
      2 of a:1,b:1            | 2 of a:1,b:1,c:1        | supervised.transport.hosts is a:1,b:1 here and a:1,b:1,c:1 there
      2 of host-1:1,host-2:1  | 2 of host-1:1,host-3:1  | supervised.transport.hosts is host-1:1,host-2:1 here and host-1:1,host-3:1 there
      2 of h:10-11            | 3 of h:10-12            | supervised.transport.port or supervised.transport.port-range is h:10-11 here and h:10-12 there
      2 of h:10-11            | 1 of a:1                | supervised.transport.hosts is h:10-11 here and a:1 there
      2                       | 3                       | supervised.quorum.size is 2 here and 3 there
      """)
  void a_difference_is_reported_under_its_configuration_key(
      String here, String there, String difference) {
    assertThat(settings(here).differencesFrom(settings(there))).containsExactly(difference);
  }

  private static ClusterSettings settings(String quorum) {
    return new ClusterSettings(256, "replicated", 1, 3_000, quorum, "none", "safe", "all");
  }
}
