package io.supervised.engine.node;

import io.supervised.StartupException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.arbiter.DatabaseProof;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.core.AwaitedNodes;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.health.StoreKindCheck;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.options.Configuration;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** The steps in which a node waits to become a member, each limited by the start timeout. */
record JoinSequence(String name, Configuration configuration, EventLoop loop, Cluster grid) {

  /** The time after which the node logs what its start is waiting for. */
  private static final Duration LOG_DELAY = Duration.ofSeconds(2);

  /** Refuses a node with another database before it can import its stored entries. */
  void proveDatabases(DatabaseProof proof) throws InterruptedException {
    proof.beforeJoin(configuration.cluster().startTimeout(), grid::size);
    if (configuration.cluster().store().filter(store -> !store.isShared()).isPresent()) {
      proof.requireNoSoleCopy(); // a node without any store opens the data only as a member
    }
  }

  void proveDatabasesToMembers(DatabaseProof proof) throws InterruptedException {
    List<Member> others = loop.otherMembers();
    proof.afterJoin(configuration.cluster().startTimeout(), others);
    if (!StoreKindCheck.usesDatabase(loop.state().self())) {
      proof.requireNoSoleCopy(others.stream().filter(RegistryStartup::archives).toList());
    }
  }

  /** Waits until the members have admitted this node, or it has bootstrapped a cluster. */
  void await(CompletableFuture<Void> joined) throws InterruptedException {
    try {
      Duration first = timeout().compareTo(LOG_DELAY) < 0 ? timeout() : LOG_DELAY;
      if (!isDone(joined, first)) {
        logAwaitedNodes();
      }
      Waits.get(joined, timeout().minus(first).toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      ClusterOptions cluster = configuration.cluster();
      String missing =
          new AwaitedNodes(loop.state()).describeMissing(JoinSequence::configuredAddress);
      String diagnosis = cluster.discovery().diagnosis().map(". "::concat).orElse("");
      throw EngineLog.LOG.notAdmitted(name, cluster.name(), timeout(), missing + diagnosis);
    } catch (ExecutionException refused) {
      if (refused.getCause() instanceof StartupException reason) {
        throw reason;
      }
      throw new IllegalStateException(refused);
    }
    checkFormatLevel();
    configuration.calls().propagation().joined(() -> loop.state().members());
  }

  /** A node learns the members' levels from its first epoch. Members below the baseline may misread its frames and states. */
  private void checkFormatLevel() {
    List<String> outdated = loop.otherMembers().stream()
        .filter(member -> FormatLevels.of(member) < FormatGate.BASELINE)
        .map(Member::name)
        .toList();
    if (!outdated.isEmpty()) {
      throw EngineLog.LOG.outdatedMembers(name, outdated, FormatGate.BASELINE);
    }
  }

  private static boolean isDone(CompletableFuture<Void> joined, Duration timeout)
      throws InterruptedException, ExecutionException {
    try {
      Waits.get(joined, timeout.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException notYet) {
      return false;
    }
  }

  private void logAwaitedNodes() {
    AwaitedNodes nodes = new AwaitedNodes(loop.state());
    List<String> awaited =
        nodes.addresses().stream().map(JoinSequence::configuredAddress).toList();
    List<String> silent =
        nodes.silent().stream().map(JoinSequence::configuredAddress).toList();
    String cluster = configuration.cluster().name();
    if (!awaited.isEmpty()) {
      String detail = configuration.cluster().discovery() instanceof DatabaseDiscovery database
          ? EngineLog.LOG.orForTheirRows(database.outageTolerance())
          : "";
      EngineLog.LOG.waitsForOthers(name, cluster, awaited, detail, timeout());
    } else if (!silent.isEmpty()) {
      EngineLog.LOG.waitsForSilent(
          name, silent, cluster, configuration.ownership().waitForSilent());
    }
  }

  /** Users know a node by the port that is configured, and not by that of its life socket. */
  private static String configuredAddress(Address address) {
    return NodePorts.of(address).toString();
  }

  /**
   * If the application provides the data grid, waits until it reaches all members. Separate grids would have separate data and could not
   * carry calls.
   */
  void awaitMembersInGrid() throws InterruptedException {
    if (grid.isGridProvided() && !loop.await(state -> missing(state).isEmpty(), timeout())) {
      throw grid.gridsNotMergedError(missing(loop.state()));
    }
  }

  private Set<String> missing(State state) {
    return state.members().stream()
        .filter(member -> !grid.reaches(member.data()))
        .map(Member::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Duration timeout() {
    return configuration.cluster().startTimeout().plus(ProtocolSetup.bootstrapDelay(configuration));
  }
}
