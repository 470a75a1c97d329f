package io.supervised.engine.feature.query;

import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.EntityQuery;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.engine.codec.mapping.AdapterRules;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.spi.ValueAdapter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Nodes with one entity type, {@code item}, whose class may differ between them. */
public final class QueryCluster implements AutoCloseable {
  static final Duration EXPIRY = Duration.ofDays(30);
  static final int SEGMENTS = 8;

  private final TestNodes nodes;
  private final UnaryOperator<ClusterOptions> options;
  private final int adminPort = TestPorts.draw();
  private UnaryOperator<Configuration> settings = usual -> usual;
  private Duration idleTimeout = Duration.ofMillis(200);

  public QueryCluster(String name, UnaryOperator<ClusterOptions> options) {
    this.nodes = new TestNodes(name);
    this.options = options;
  }

  QueryCluster with(UnaryOperator<Configuration> other) {
    settings = other;
    return this;
  }

  QueryCluster withoutPassivation() {
    idleTimeout = Duration.ofDays(1);
    return this;
  }

  public static QueryCluster strict(String name, DataSource database) {
    return new QueryCluster(
        name,
        options -> options.with(DatabaseStore.in(
                () -> database, options.name(), options.segments(), Clock.systemUTC(), true)
            .with(new FailurePolicy(true, TestTimeouts.SOON))));
  }

  public <T> ClusterSupervisor start(
      String name,
      Class<T> type,
      Function<ChildContext, T> instances,
      ValueAdapter<?, ?>... adapting) {
    List<AdapterDefinition> adapters =
        Stream.of(adapting).map(AdapterRules::define).toList();
    EntityType entity = EntityType.of(type).orElseThrow();
    OnDemand demand = new OnDemand(
        entity.names(),
        Optional.of(idleTimeout),
        true,
        Integer.MAX_VALUE,
        Optional.of(entity),
        Optional.of(EXPIRY));
    int version = type.getAnnotation(SupervisedEntity.class).stateVersion();
    ClusterOptions usual = nodes.options();
    Configuration base = settings.apply(nodes.configuration());
    return nodes.start(
        base.with(base.calls().withAdapters(adapters))
            .in(options.apply(new ClusterOptions(
                usual.name(), usual.discovery(), SEGMENTS, false, usual.startTimeout())))
            .with(new AdminOptions(adminPort, "127.0.0.1", Optional.of(BackupCluster.TOKEN), true))
            .named(name),
        BeanBuilder.from(new SupervisedBean(
                entity.name(),
                type,
                1,
                false,
                false,
                context -> InstanceFactory.of(() -> instances.apply(context)).create(context)))
            .withPolicy(new BeanPolicy(
                    BeanPolicy.DEFAULT.restart(),
                    BeanPolicy.DEFAULT.limit(),
                    Optional.of(TestTimeouts.SOON),
                    Set.of(),
                    Optional.empty(),
                    RebalanceRule.WHEN_IDLE,
                    Optional.empty(),
                    NodeLabels.NONE)
                .withOnDemand(demand))
            .withState(StateRules.of(type, Durability.EACH_CALL, Duration.ZERO, version, adapters)
                .orElseThrow())
            .build());
  }

  /** Waits until the queries of a node use the index table, if it has one. */
  static void awaitArchive(ClusterSupervisor node) {
    new ArchiveProbe(node)
        .registry()
        .archive()
        .ifPresent(archive -> await().atMost(TestTimeouts.SOON).until(archive::isIndexed));
  }

  static void awaitPassivation(ClusterSupervisor node) {
    await().atMost(TestTimeouts.SOON).until(() -> node.countChildren() == 0);
  }

  /** Waits until a node has looked at each passivated entity in PostgreSQL, and some have a summary. */
  static void awaitSummaries(DataSource database) {
    await()
        .atMost(TestTimeouts.SOON)
        .ignoreExceptionsInstanceOf(SQLException.class) // the columns may be missing
        .until(() -> number(database, "SELECT COUNT(summary) FROM supervised_index") > 0
            && number(
                    database,
                    "SELECT COUNT(*) FROM supervised_entry WHERE status = 1 AND type_hash IS NOT NULL AND summary_tag IS NULL")
                == 0);
  }

  /** Waits until the index table differs from its copy {@code dump} in the seal. */
  static void awaitNextSeal(DataSource database) {
    String same = "SELECT COUNT(*) FROM dump JOIN supervised_entry ON newness = state_id";
    await().atMost(TestTimeouts.SOON).until(() -> number(database, same) == 0);
  }

  static long number(DataSource database, String query) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() ? row.getLong(1) : 0;
    }
  }

  /** Repeats a query while an index is being built. */
  static List<String> idsOnceIndexed(EntityQuery query) {
    return await()
        .atMost(TestTimeouts.SOON)
        .ignoreExceptionsMatching(
            thrown -> String.valueOf(thrown.getMessage()).contains("SUPV07720"))
        .until(() -> query.ids().toList(), ids -> true);
  }

  static boolean isCalledBy(String type) {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(type)));
  }

  @Override
  public void close() {
    nodes.close();
  }
}
