package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.cdi.LogBook;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values in which quotes are valid keep working, and get a warning if the quotes look like delimiters. */
class QuotedValuesTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      supervised.context.roles                | "admin,clerk"               | 1
      supervised.context.roles                | admin, 'clerk'              | 1
      supervised.context.mdc                  | ["tenant"]                  | 1
      supervised.context.mdc                  | “tenant”                    | 1
      supervised.admin.token                  | "made-up-token-0123456789"  | 1
      supervised.admin.tls.key-store-password | 'made-up'                   | 1
      supervised.context.roles                | owner's,clerk's             | 0
      supervised.admin.token                  | made-up"token"0123456789    | 0
      """)
  void quotes_around_a_value_are_reported_without_it(String key, String value, int warnings) {
    try (LogBook log = new LogBook("io.supervised.config")) {
      ConfigReader reader = TestSettings.reader(Map.of(key, value));
      reader.node();
      reader.context();

      assertThat(reader.problems()).isEmpty();
      assertThat(log.lines())
          .filteredOn(line -> line.contains("SUPV00307"))
          .hasSize(warnings)
          .allSatisfy(line -> assertThat(line).contains(key).doesNotContain(value));
    }
  }
}
