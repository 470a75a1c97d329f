package io.supervised.cdi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.cdi.LogBook;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersistenceUnitsTest {

  @ParameterizedTest
  @CsvSource({
    "<jta-data-source>java:/jdbc/shop</jta-data-source>, jdbc/shop, false, true",
    "<jta-data-source>java:/jdbc/shop</jta-data-source>, java:/jdbc/store, true, false",
    "<jta-data-source>${shop.pool}</jta-data-source>, jdbc/shop, false, false",
    "'', java:comp/DefaultDataSource, false, true",
    "'', jdbc/shop, true, false"
  })
  void the_data_sources_of_the_rows_and_the_store_are_compared(
      String unit, String store, boolean warns, boolean shared, @TempDir Path classes)
      throws IOException {
    Files.writeString(
        Files.createDirectory(classes.resolve("META-INF")).resolve("persistence.xml"),
        """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence">
          <persistence-unit name="shop">%s</persistence-unit>
        </persistence>
        """.formatted(unit));
    try (URLClassLoader application =
            new URLClassLoader(new URL[] {classes.toUri().toURL()}, null);
        LogBook log = new LogBook()) {
      PersistenceUnits.warnOfSeparateStore(application, store, List.of("Invoice"));
      assertThat(log.lines().stream().anyMatch(line -> line.contains("SUPV07042")))
          .isEqualTo(warns);
      assertThat(PersistenceUnits.allUse(store, application)).isEqualTo(shared);
    }
  }
}
