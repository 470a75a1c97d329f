package io.supervised.cdi.config;

import io.supervised.Durability;
import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.spi.Coordination;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The single entry point to the configuration under {@code supervised.*}. */
public final class ConfigReader {

  /** Describes the names that {@link #isName} accepts. */
  public static final String NAME_FORM =
      "1 to 200 of the letters a to z and A to Z, digits, and the characters . _ -";

  static final String CLUSTER_NAME = "supervised.cluster.name";

  private final Keys keys;
  private final DataSourceLookup dataSources;
  private final ExecutorLookup lenders;

  /** Creates a reader. A configured data source is looked up on first use, an executor immediately. */
  public ConfigReader(Settings settings, DataSourceLookup dataSources, ExecutorLookup lenders) {
    this.keys = new Keys(settings);
    this.dataSources = dataSources;
    this.lenders = lenders;
  }

  /** The problems found so far, one sentence each. */
  public List<String> problems() {
    return keys.problems();
  }

  /** The settings of this node. */
  public Configuration node() {
    return node(Configuration.defaults().cluster().name(), false);
  }

  /** As {@link #node()}, with another default name, so that a test does not join the running application and change its data. Its database may run in this process. */
  public Configuration testNode() {
    return node(Configuration.defaults().cluster().name() + "-test", true);
  }

  private Configuration node(String defaultCluster, boolean isTest) {
    keys.checkEncoding();
    var _ = keys.dataSource(ProductionDefaults.KEY);
    Configuration defaults = Configuration.defaults();
    ClusterOptions cluster = defaults.cluster();
    Optional<String> name = keys.text("supervised.node.name", NAME_FORM, ConfigReader::isName);
    Duration childStopTimeout =
        keys.duration("supervised.node.child-stop-timeout", defaults.childStopTimeout());
    String clusterName =
        keys.text(CLUSTER_NAME, NAME_FORM, ConfigReader::isName).orElse(defaultCluster);
    boolean mayBeInProcess = keys.flag("supervised.allow-in-process-database", isTest);
    Discovery discovery =
        new TransportReader(keys).discovery(clusterName, dataSources, mayBeInProcess);
    Duration startTimeout = keys.duration("supervised.node.start-timeout", cluster.startTimeout());
    ClusterOptions plain = new ReplicaReader(keys)
        .addTo(new ClusterOptions(
            clusterName,
            discovery,
            keys.number("supervised.segments", 1, 65_536, cluster.segments()),
            new ReplicaReader(keys).isDistributed(discovery),
            startTimeout));
    ClusterOptions trusting = new CredentialsReader(keys)
        .credentials(clusterName, discovery)
        .map(plain::with)
        .orElse(plain);
    return new Configuration(
        new StoreReader(keys, dataSources)
            .store(clusterName, plain.segments(), mayBeInProcess)
            .map(trusting::with)
            .orElse(trusting),
        new OwnershipReader(keys, dataSources)
            .ownership(discovery, clusterName, startTimeout, mayBeInProcess),
        new CallReader(keys).calls(),
        new PlacementOptions(names("supervised.node.labels"), names("supervised.nodes.eligible")),
        new RebalanceReader(keys).rebalance(),
        new SupervisionReader(keys, true).node(lenders),
        supervisors(defaults.calls().deadline()),
        name,
        childStopTimeout,
        new AdminReader(keys).admin());
  }

  /** Adds the default store, unless the application has chosen a store or memory. */
  public Configuration withDefaultStore(Configuration node) {
    ClusterOptions cluster = node.cluster();
    return new StoreReader(keys, dataSources)
        .defaultStore(cluster.name(), cluster.segments())
        .map(store -> cluster.discovery() instanceof LocalDiscovery && !cluster.distributed()
            ? store.linked()
            : store)
        .or(() -> cluster
            .store()
            .map(chosen -> chosen.insteadOf(
                StoreReader.inDefaultDirectory(cluster.name(), cluster.segments(), false))))
        .map(store -> node.in(cluster.with(store)))
        .orElse(node);
  }

  /** Reports a pod that would use loopback discovery without having chosen it. */
  public void checkDiscoveryInPod() {
    new TransportReader(keys).checkInPod();
  }

  /** The context that calls carry. */
  public ContextOptions context() {
    return ContextOptions.read(keys);
  }

  /** The names of the data sources and of the executor that the node uses. */
  public List<String> serverResources() {
    return Stream.of(
            StoreReader.DATA_SOURCE,
            TransportReader.DATA_SOURCE,
            OwnershipReader.DATA_SOURCE,
            SupervisionReader.EXECUTOR)
        .flatMap(key -> keys.raw(key).stream())
        .distinct()
        .toList();
  }

  /** The name of the store's data source, if it has one. */
  public Optional<String> storeDataSource() {
    return keys.raw(StoreReader.DATA_SOURCE);
  }

  /** The value of a key that the application has chosen. */
  public Optional<String> value(String key) {
    return keys.raw(key);
  }

  /** The named supervisors, each with its own call deadline if it has one. */
  private Map<String, Optional<Duration>> supervisors(Duration usual) {
    Map<String, Optional<Duration>> supervisors = new TreeMap<>();
    for (String name : names("supervised.supervisors")) {
      String key = "supervised.supervisors." + name + ".call.deadline";
      supervisors.put(name, keys.raw(key).map(given -> keys.duration(key, usual)));
    }
    return supervisors;
  }

  private Set<String> names(String key) {
    return new TreeSet<>(keys.items(
        key, "comma-separated names, each consisting of " + NAME_FORM, ConfigReader::isName));
  }

  /** The number of children of a bean. Its own key overrides the annotation, which overrides the default for all beans. */
  public int instances(String bean, Class<?> type, int annotated) {
    int usual = inherited(type, keys.number("supervised.defaults.instances", 1, 1_000_000, 1), 1);
    return keys.number(of(bean, "instances"), 1, 1_000_000, annotated == 1 ? usual : annotated);
  }

  /** Whether every node has a child of the bean. */
  public boolean everyNode(String bean, Class<?> type, boolean annotated) {
    boolean usual = inherited(type, keys.flag("supervised.defaults.every-node", false), false);
    return keys.flag(of(bean, "every-node"), annotated || usual);
  }

  /** Whether the bean's children start with the cluster. */
  public boolean autoStart(String bean, Class<?> type, boolean annotated) {
    boolean usual = inherited(type, keys.flag("supervised.defaults.auto-start", true), true);
    return keys.flag(of(bean, "auto-start"), annotated && usual);
  }

  private static <T> T inherited(Class<?> type, T configured, T builtIn) {
    return inheritsDefaults(type) ? configured : builtIn;
  }

  /** The guarantees of Supervised and its libraries depend on how their own beans are declared. */
  private static boolean inheritsDefaults(Class<?> type) {
    return !type.isAnnotationPresent(Coordination.class)
        && !ProductClasses.contains(type.getName());
  }

  /**
   * The supervision policy of a bean's children. The configuration overrides the annotation.
   *
   * @param saysMostRestarts whether the annotation sets {@code maxRestarts}
   */
  public BeanPolicy policy(
      String bean, Class<?> type, BeanPolicy annotated, boolean saysMostRestarts) {
    return new SupervisionReader(keys, inheritsDefaults(type))
        .policy(bean, annotated, saysMostRestarts);
  }

  /** The durability of the state of a bean's children. */
  public Durability durability(String bean, Class<?> type, Durability annotated) {
    StateReader state = new StateReader(keys);
    Durability usual = inherited(type, state.usualDurability(), Durability.EACH_CALL);
    return state.durability(bean, annotated == Durability.AS_CONFIGURED ? usual : annotated);
  }

  /** Whether the children of a bean take a local checkpoint after each call. */
  public boolean checkpoints(String bean) {
    return new StateReader(keys).checkpoints(bean);
  }

  /** The interval between saves, if the state is saved periodically. */
  public Duration saveEvery(String bean, Duration annotated) {
    return new StateReader(keys).interval(bean, annotated);
  }

  /** Reports each state setting of this bean as a problem, since it has no state. */
  public void hasNoState(String bean) {
    new StateReader(keys).hasNone(bean);
  }

  /**
   * Adds the settings that the admin endpoint shows, and the name that the server gives the application. Called after all
   * keys were read, since the values of unknown keys stay hidden.
   */
  public Configuration withSettings(Configuration node) {
    ClusterOptions cluster = node.cluster().withApplication(ApplicationName::find);
    Configuration named =
        node.in(keys.raw(CLUSTER_NAME).isPresent() ? cluster.withChosenName() : cluster);
    return node.admin().isEnabled() ? named.with(node.admin().withSettings(keys.given())) : named;
  }

  /**
   * Reports each key that was never read: as a problem if it is a misspelling of a known one, and otherwise as a warning. Called after all
   * keys were read.
   */
  public void checkUnknownKeys() {
    keys.checkUnknown();
  }

  /** Whether a bean or a node can have this name. */
  public static boolean isName(String value) {
    return value.matches("[A-Za-z0-9._-]{1,200}");
  }

  private static String of(String bean, String member) {
    return "supervised.bean." + bean + "." + member;
  }
}
