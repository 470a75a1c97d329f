package io.supervised.cdi.config;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The defaults that {@code supervised.data-source} gives other keys.
 *
 * @param configured returns the value that the application has set for a key
 */
record ProductionDefaults(Function<String, Optional<String>> configured) {

  static final String KEY = "supervised.data-source";

  /** The default of a key; empty if it has none, or if the application has chosen an alternative to that key. */
  Optional<String> of(String key) {
    return switch (key) {
      case TransportReader.DATA_SOURCE -> sourceUnless(TransportReader.HOSTS, TransportReader.DNS);
      case OwnershipReader.DATA_SOURCE -> sourceUnless(TransportReader.DATA_SOURCE);
      case StoreReader.DATA_SOURCE -> sourceUnless(StoreReader.PATH);
      case ReplicaReader.REGISTRY -> source().map(name -> "distributed");
      default -> Optional.empty();
    };
  }

  private Optional<String> sourceUnless(String... alternatives) {
    return source()
        .filter(name -> Stream.of(alternatives).map(configured).allMatch(Optional::isEmpty));
  }

  /** An invalid name is reported once, for the key that the application has written. */
  private Optional<String> source() {
    return configured.apply(KEY).filter(Keys::isDataSourceName);
  }
}
