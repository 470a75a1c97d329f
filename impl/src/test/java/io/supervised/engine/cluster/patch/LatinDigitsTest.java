package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.LogCapture;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jgroups.util.Util;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("changes the default locale")
class LatinDigitsTest {
  @ParameterizedTest
  @CsvSource({
    "ar-SA, ar-SA-u-nu-latn",
    "fa-IR, fa-IR-u-nu-latn",
    "th-TH-u-nu-thai, th-TH-u-nu-latn",
    "tr-TR, tr-TR",
    "ar-SA-u-nu-latn, ar-SA-u-nu-latn"
  })
  void only_other_digits_are_replaced(String given, String expected) {
    Locale before = Locale.getDefault(Locale.Category.FORMAT);
    LogCapture log = new LogCapture();
    try {
      Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(given));

      LatinDigits.install();

      assertThat(Util.printTime(12, TimeUnit.MILLISECONDS)).startsWith("12");
      assertThat(Locale.getDefault(Locale.Category.FORMAT).toLanguageTag()).isEqualTo(expected);
      assertThat(log.with("SUPV02753")).hasSize(given.equals(expected) ? 0 : 1);
    } finally {
      log.close();
      Locale.setDefault(Locale.Category.FORMAT, before);
    }
  }
}
