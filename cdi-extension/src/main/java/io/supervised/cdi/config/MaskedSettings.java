package io.supervised.cdi.config;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Settings behind a {@link SettingsMask}. A value that refers to an unset variable counts as absent, since tests lack those variables. */
record MaskedSettings(Settings all, SettingsMask mask) implements Settings {

  @Override
  public boolean isMasked(String key) {
    return mask.hides(Variables.of(key));
  }

  @Override
  public Optional<String> value(String key) {
    return isMasked(key) ? Optional.empty() : all.value(key);
  }

  @Override
  public Set<String> keys() {
    return all.keys().stream()
        .filter(key -> !isMasked(key))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public String source(String key) {
    return all.source(key);
  }
}
