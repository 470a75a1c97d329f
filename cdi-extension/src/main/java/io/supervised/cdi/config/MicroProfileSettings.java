package io.supervised.cdi.config;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** The application's MicroProfile Config, looked up by its class loader and never by the thread's. */
record MicroProfileSettings(Config config) implements Settings {

  /** A byte-order mark becomes part of a file's first key, decoded as UTF-8 or as ISO-8859-1. */
  private static final List<String> MARKS = List.of("\uFEFF", "\u00EF\u00BB\u00BF");

  /** Empty if the API or its implementation is missing. */
  static Optional<Settings> find(ClassLoader application) {
    try {
      Config config = ConfigProvider.getConfig(application);
      Settings settings = new MicroProfileSettings(config);
      for (ConfigSource source : config.getConfigSources()) {
        if (source instanceof SettingsMask mask) {
          settings = new MaskedSettings(settings, mask);
        }
      }
      return Optional.of(settings);
    } catch (IllegalStateException | LinkageError none) {
      ConfigLog.LOG.noMicroProfileConfig();
      return Optional.empty();
    }
  }

  @Override
  public Optional<String> value(String key) {
    Optional<String> value = config.getOptionalValue(asWritten(key), String.class);
    boolean isOfService = value.filter(Variables::isAddress).isPresent()
        && Variables.isOfService(Variables.of(key), keys());
    return (isOfService ? below(key) : value).filter(given -> !given.isBlank());
  }

  /** Returns the key as the source with the highest ordinal spells it. A key of the active profile overrides a marked one. */
  private String asWritten(String key) {
    for (ConfigSource source : config.getConfigSources()) {
      for (String mark : MARKS) {
        if (source.getValue(mark + key) != null && !isSet(key, source.getOrdinal())) {
          return mark + key;
        }
      }
    }
    return key;
  }

  private boolean isSet(String key, int leastOrdinal) {
    try {
      ConfigValue plain = config.getConfigValue(key);
      return plain.getRawValue() != null && plain.getSourceOrdinal() >= leastOrdinal;
    } catch (LinkageError beforeVersion2) {
      return config.getOptionalValue(key, String.class).isPresent();
    }
  }

  private static String withoutMark(String key) {
    return MARKS.stream()
        .filter(mark -> key.startsWith(mark + "supervised."))
        .map(mark -> key.substring(mark.length()))
        .findFirst()
        .orElse(key);
  }

  /** Returns the value from the sources that rank below the environment. */
  private Optional<String> below(String key) {
    return StreamSupport.stream(config.getConfigSources().spliterator(), false)
        .map(source -> source.getValue(key))
        .filter(Objects::nonNull)
        .filter(value -> !Variables.isAddress(value))
        .findFirst();
  }

  @Override
  public Optional<String> withoutValue(String key) {
    return found(key)
        .filter(found -> found.getRawValue() != null)
        .filter(found -> found.getRawValue().isBlank() || found.getValue() == null)
        .map(ConfigValue::getRawValue);
  }

  @Override
  public boolean isBlank(String key) {
    return Settings.super.isBlank(key)
        || found(key).map(ConfigValue::getValue).filter(String::isBlank).isPresent();
  }

  /** Empty before MicroProfile Config 2.0, which lacks {@code ConfigValue}. */
  private Optional<ConfigValue> found(String key) {
    try {
      return Optional.of(config.getConfigValue(asWritten(key)));
    } catch (LinkageError older) {
      return Optional.empty();
    }
  }

  @Override
  public Set<String> keys() {
    Set<String> keys = new TreeSet<>();
    config.getPropertyNames().forEach(key -> keys.add(withoutMark(key)));
    return keys;
  }

  @Override
  public String source(String key) {
    return found(key).map(ConfigValue::getSourceName).orElseGet(() -> Settings.super.source(key));
  }
}
