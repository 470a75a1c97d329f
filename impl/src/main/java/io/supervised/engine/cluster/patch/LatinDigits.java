package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.log.ClusterLog;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

/**
 * Gives the JVM's default locale for formatting the digits 0 to 9. JGroups builds a format string with that locale
 * whenever it prints a duration, and so fails each join and each change of the view if the locale has other digits.
 *
 * <p>Can be removed once {@code Util.format} of JGroups uses a fixed locale.
 */
public final class LatinDigits {
  private LatinDigits() {}

  /** Changes only the digits, with a warning, and leaves a locale alone that has them already. */
  public static void install() {
    Locale present = Locale.getDefault(Locale.Category.FORMAT);
    if (DecimalFormatSymbols.getInstance(present).getZeroDigit() != '0') {
      Locale latin = new Locale.Builder()
          .setLocale(present)
          .setUnicodeLocaleKeyword("nu", "latn")
          .build();
      Locale.setDefault(Locale.Category.FORMAT, latin);
      ClusterLog.LOG.digitsReplaced(present.toLanguageTag(), latin.toLanguageTag());
    }
  }
}
