package io.supervised.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.LogCapture;
import java.util.List;
import org.infinispan.commons.util.Version;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InfinispanVersionCheckTest {

  private final LogCapture log = new LogCapture();

  @AfterEach
  void close() {
    log.close();
  }

  @Test
  void the_version_of_the_build_is_detected_without_a_warning() {
    InfinispanVersionCheck detected = InfinispanVersionCheck.detect();
    assertThat(detected.found()).isEqualTo(Version.getVersion()).isEqualTo(detected.built());
    assertThat(detected.copies()).singleElement().asString().contains("infinispan-core");
    detected.warn();
    assertThat(log.with("SUPV00208", "SUPV00209")).isEmpty();
  }

  @Test
  void another_micro_version_causes_no_warning() {
    new InfinispanVersionCheck("16.1.9", "16.1.4", List.of("file:/core.jar")).warn();
    assertThat(log.with("SUPV00208", "SUPV00209")).isEmpty();
  }

  @Test
  void another_minor_version_is_reported_with_both_versions_and_its_location() {
    new InfinispanVersionCheck("15.2.1.Final", "16.1.4", List.of("file:/core.jar")).warn();
    assertThat(log.with("SUPV00208"))
        .singleElement()
        .asString()
        .startsWith("WARN")
        .contains("15.2.1.Final", "16.1.4", "file:/core.jar");
  }

  @Test
  void two_copies_are_reported_with_their_locations_in_one_message() {
    new InfinispanVersionCheck("15.2.1.Final", "16.1.4", List.of("file:/one.jar", "file:/two.jar"))
        .warn();
    assertThat(log.with("SUPV00208", "SUPV00209"))
        .singleElement()
        .asString()
        .contains("SUPV00209", "file:/one.jar", "file:/two.jar");
  }
}
