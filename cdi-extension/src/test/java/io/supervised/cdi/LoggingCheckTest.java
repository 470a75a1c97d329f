package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class LoggingCheckTest {

  @Test
  void a_logger_without_the_method_of_version_3_6_is_refused_with_its_location() {
    assertThatThrownBy(() -> LoggingCheck.verify(Logger.class))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV02754", "jrt:/java.logging");
  }

  @Test
  void the_version_of_the_bom_is_accepted() {
    assertThatCode(LoggingCheck::verify).doesNotThrowAnyException();
  }
}
