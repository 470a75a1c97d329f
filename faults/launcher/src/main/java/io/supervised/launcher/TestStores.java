package io.supervised.launcher;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps the nodes of tests out of the default store, whose data would outlive the test. */
public final class TestStores {

  private TestStores() {}

  /** Returns the settings with {@code supervised.store.type=memory}, unless they choose a store or its type. */
  public static Map<String, String> memoryUnlessChosen(Map<String, String> settings) {
    Map<String, String> all = new TreeMap<>(settings);
    if (Stream.of("supervised.store.path", "supervised.store.data-source", "supervised.data-source")
        .noneMatch(settings::containsKey)) {
      all.putIfAbsent("supervised.store.type", "memory");
    }
    return all;
  }
}
