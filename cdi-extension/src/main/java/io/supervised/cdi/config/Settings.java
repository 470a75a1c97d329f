package io.supervised.cdi.config;

import java.util.Optional;
import java.util.Set;

/** Where values come from. */
public interface Settings {

  /** The value of a key; an empty value counts as none. */
  Optional<String> value(String key);

  /** What is written for a key that has no value by mistake: nothing at all, or variables that are not set. */
  default Optional<String> withoutValue(String key) {
    return Optional.empty();
  }

  /** Whether a {@link SettingsMask} hides the key. */
  default boolean isMasked(String key) {
    return false;
  }

  /** All keys that can be enumerated, ours or not, and the names of environment variables. */
  Set<String> keys();

  /** The file, or whatever else it is, that has a key. */
  default String source(String key) {
    return "The configuration";
  }

  /** The settings of the application whose class loader this is. */
  static Settings of(ClassLoader application) {
    return MicroProfileSettings.find(application).orElseGet(SystemSettings::new);
  }
}
