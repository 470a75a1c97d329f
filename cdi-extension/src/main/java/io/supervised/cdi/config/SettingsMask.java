package io.supervised.cdi.config;

/** Implemented by a configuration source that hides settings of the application from the node, as the JUnit kit does. */
public interface SettingsMask {

  /** Whether a setting is hidden. The key is given in the form of an environment variable, such as {@code SUPERVISED_STORE_PATH}. */
  boolean hides(String variable);

  /** Converts a key to the form that {@link #hides} takes. */
  static String variableOf(String key) {
    return Variables.of(key);
  }
}
