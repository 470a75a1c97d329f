package io.supervised.cdi.config;

import java.util.Optional;
import java.util.Set;

/** A source of configuration values. */
public interface Settings {

  /** The value of a key; an empty value counts as none. */
  Optional<String> value(String key);

  /** The raw text of a key that has no value by mistake: it is blank, or refers to unset variables. */
  default Optional<String> withoutValue(String key) {
    return Optional.empty();
  }

  /** Whether a key is set, but blank once its variables are expanded. */
  default boolean isBlank(String key) {
    return withoutValue(key).filter(String::isBlank).isPresent();
  }

  /** Whether a {@link SettingsMask} hides the key. */
  default boolean isMasked(String key) {
    return false;
  }

  /** All keys that can be enumerated, with any prefix, and the names of environment variables. */
  Set<String> keys();

  /** The name of the file or other source that defines a key. */
  default String source(String key) {
    return "The configuration";
  }

  /** The system properties and the variables of the environment. */
  static Settings ofSystem() {
    return new SystemSettings();
  }

  /** The settings of the application with this class loader. */
  static Settings of(ClassLoader application) {
    return MicroProfileSettings.find(application).orElseGet(SystemSettings::new);
  }
}
