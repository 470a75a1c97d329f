package io.supervised.engine.cluster;

import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.tls.Authentication;
import io.supervised.engine.cluster.tls.Credentials;
import io.supervised.engine.registry.store.Store;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Settings for finding and joining a cluster.
 *
 * @param name of the cluster; nodes with another cluster name are ignored
 * @param nameChosen whether the application has set the name, and so accepts whatever runs or is stored under it
 * @param discovery finds the addresses of its nodes
 * @param segments how many segments names hash to
 * @param distributed whether the registry is partitioned, instead of replicated to all nodes
 * @param startTimeout how long joining may take
 * @param dataGrid supplies the application's cache manager, the same one each time, or null if the node starts its own; called when the
 *     node connects
 * @param authentication of the connections between nodes, if they have one
 * @param store persists children across cluster restarts, if present
 * @param replicas used if the registry is partitioned
 * @param application supplies the name of the application in its server; called on the thread that starts the node
 */
public record ClusterOptions(
    String name,
    boolean nameChosen,
    Discovery discovery,
    int segments,
    boolean distributed,
    Duration startTimeout,
    Supplier<? extends @Nullable Object> dataGrid,
    Optional<Authentication> authentication,
    Optional<Store> store,
    ReplicaOptions replicas,
    Supplier<Optional<String>> application) {

  /** The name of a cluster that sets none. */
  public static final String DEFAULT_NAME = "supervised";

  /** Options of a node with a data grid of its own. */
  public ClusterOptions(
      String name, Discovery discovery, int segments, boolean distributed, Duration startTimeout) {
    this(
        name,
        !name.equals(DEFAULT_NAME),
        discovery,
        segments,
        distributed,
        startTimeout,
        () -> null,
        Optional.empty(),
        Optional.empty(),
        ReplicaOptions.DEFAULT,
        Optional::empty);
  }

  /** These options with a supplier of the application's cache manager. */
  public ClusterOptions withDataGrid(Supplier<? extends @Nullable Object> cacheManager) {
    return copy(copy -> copy.dataGrid = cacheManager);
  }

  /** These options for a node whose connections are authenticated. */
  public ClusterOptions with(Authentication required) {
    return copy(copy -> copy.authentication = Optional.of(required));
  }

  /** These options with a store. */
  public ClusterOptions with(Store newStore) {
    return copy(copy -> copy.store = Optional.of(newStore));
  }

  /** These options with a partitioned registry. */
  public ClusterOptions partitioned(ReplicaOptions copies) {
    return copy(copy -> {
      copy.distributed = true;
      copy.replicas = copies;
    });
  }

  /** These options with a supplier of the application's name. */
  public ClusterOptions withApplication(Supplier<Optional<String>> lookup) {
    return copy(copy -> copy.application = lookup);
  }

  /** These options for an application that has set the name, even if to the default. */
  public ClusterOptions withChosenName() {
    return copy(copy -> copy.nameChosen = true);
  }

  private ClusterOptions copy(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new ClusterOptions(
        name,
        copy.nameChosen,
        discovery,
        segments,
        copy.distributed,
        startTimeout,
        copy.dataGrid,
        copy.authentication,
        copy.store,
        copy.replicas,
        copy.application);
  }

  /** The components that a copy may replace. */
  private final class Copy {
    boolean nameChosen = nameChosen();
    boolean distributed = distributed();
    Supplier<? extends @Nullable Object> dataGrid = dataGrid();
    Optional<Authentication> authentication = authentication();
    Optional<Store> store = store();
    ReplicaOptions replicas = replicas();
    Supplier<Optional<String>> application = application();
  }

  /** Describes for the log which peers are trusted. */
  public String describeTrust() {
    return authentication.map(Authentication::describeTrust).orElseGet(discovery::describeTrust);
  }

  /** The configured secret or certificates. A generated secret does not count, because it reaches no other machine. */
  public Optional<Credentials> credentials() {
    return authentication.filter(Credentials.class::isInstance).map(Credentials.class::cast);
  }

  /** The registry mode, in the terms of {@code supervised.registry}. */
  public String registry() {
    return registry(distributed, replicas.copies());
  }

  /** Members compare this text, so it is wire format. */
  static String registry(boolean distributed, int copies) {
    if (distributed && copies != ReplicaOptions.DEFAULT.copies()) {
      return "distributed with supervised.replicas=" + copies;
    }
    return distributed ? "distributed" : "replicated";
  }
}
