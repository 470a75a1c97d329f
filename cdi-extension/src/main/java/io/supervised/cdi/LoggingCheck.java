package io.supervised.cdi;

import io.supervised.StartupException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.Logger;

/** Refuses a JBoss Logging before 3.6, with which the first message would end in a {@link NoSuchMethodError}. */
final class LoggingCheck {

  private LoggingCheck() {}

  /** To be called before anything is logged. */
  static void verify() {
    verify(Logger.class);
  }

  /** The message is in no log interface, because none can be initialized without that method. */
  static void verify(Class<?> logger) {
    try {
      var _ = logger.getMethod(
          "getMessageLogger", MethodHandles.Lookup.class, Class.class, String.class);
    } catch (NoSuchMethodException tooOld) {
      String place = String.valueOf(logger.getResource(logger.getSimpleName() + ".class"));
      throw new StartupException(
          "SUPV02754: Supervised needs JBoss Logging 3.6 or later, but found an older version in "
              + place
              + ". Upgrade that copy; with Maven, import io.supervised:supervised-bom before other BOMs, and remove the application's own version of jboss-logging",
          tooOld);
    }
  }
}
