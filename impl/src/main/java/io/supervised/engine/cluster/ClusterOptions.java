package io.supervised.engine.cluster;

import io.supervised.engine.peer.Discovery;
import io.supervised.engine.store.Store;
import io.supervised.engine.tls.Credentials;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a node finds and joins its cluster.
 *
 * @param name of the cluster; nodes of other names are not seen
 * @param discovery where its nodes can be
 * @param segments how many segments names hash to
 * @param distributed whether child states are kept by three nodes instead of all
 * @param startTimeout how long joining may take
 * @param dataGrid gives the cache manager that the application has for the node, the same each time, or null if the node is to
 *     start one of its own; asked when the node connects
 * @param credentials by which connections are encrypted and authenticated, if they are
 * @param store where children outlive the cluster, if they do
 */
public record ClusterOptions(
    String name,
    Discovery discovery,
    int segments,
    boolean distributed,
    Duration startTimeout,
    Supplier<? extends @Nullable Object> dataGrid,
    Optional<Credentials> credentials,
    Optional<Store> store) {

  /** Options of a node with a data grid of its own. */
  public ClusterOptions(
      String name, Discovery discovery, int segments, boolean distributed, Duration startTimeout) {
    this(
        name,
        discovery,
        segments,
        distributed,
        startTimeout,
        () -> null,
        Optional.empty(),
        Optional.empty());
  }

  /** These options for a node that asks for a cache manager. */
  public ClusterOptions over(Supplier<? extends @Nullable Object> given) {
    return new ClusterOptions(
        name, discovery, segments, distributed, startTimeout, given, credentials, store);
  }

  /** These options for a node whose connections are encrypted and authenticated. */
  public ClusterOptions with(Credentials shown) {
    return new ClusterOptions(
        name, discovery, segments, distributed, startTimeout, dataGrid, Optional.of(shown), store);
  }

  /** These options for a node whose children outlive the cluster. */
  public ClusterOptions with(Store keeping) {
    return new ClusterOptions(
        name,
        discovery,
        segments,
        distributed,
        startTimeout,
        dataGrid,
        credentials,
        Optional.of(keeping));
  }

  /** Who is trusted, in words for the log. */
  public String trust() {
    return credentials.isPresent()
        ? "Messages are encrypted, and nodes authenticate with mutual TLS"
        : discovery.trust();
  }

  /** What the setting {@code supervised.registry} calls the way child states are kept. */
  public String registry() {
    return registry(distributed);
  }

  static String registry(boolean distributed) {
    return distributed ? "distributed" : "replicated";
  }
}
