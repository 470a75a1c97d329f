package io.supervised.cdi.config;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.cluster.arbiter.TieBreaker;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.jdbc.arbiter.JdbcTieBreaker;
import io.supervised.engine.node.options.OwnershipOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads {@code supervised.lease.*}, {@code supervised.quorum.*}, {@code supervised.takeover} and {@code supervised.partition}. */
record OwnershipReader(Keys keys, DataSourceLookup dataSources) {

  static final String DATA_SOURCE = "supervised.quorum.data-source";

  private static final String QUORUM = "supervised.quorum.size";
  private static final String TAKEOVER = "supervised.takeover";
  private static final String FORMAT_LEVEL = "supervised.cluster.format-level";
  private static final int MOST_PODS = 100;
  private static final Duration SHORTEST_LEASE = Duration.ofMillis(500);
  private static final Duration LONGEST_LEASE = Duration.ofMinutes(5);

  OwnershipOptions ownership(
      Discovery discovery, String cluster, Duration startTimeout, boolean mayBeInProcess) {
    OwnershipOptions defaults = OwnershipOptions.defaults();
    Duration lease = keys.duration(
        "supervised.lease.duration",
        SHORTEST_LEASE,
        LONGEST_LEASE,
        "a duration from 500ms to 5m",
        defaults.lease());
    OptionalInt quorum = quorum(discovery);
    boolean fast = trustsRefusals(discovery);
    boolean available =
        keys.choice("supervised.partition", "safe", "available").equals("available");
    Duration patience = keys.duration(
        "supervised.quorum.wait-for-silent",
        Duration.ZERO,
        startTimeout,
        "a duration from 0s up to supervised.node.start-timeout, which is "
            + Durations.format(startTimeout),
        startTimeout.dividedBy(2));
    OwnershipOptions options = new OwnershipOptions(
        lease,
        quorum,
        fast,
        available,
        tieBreaker(cluster, lease, mayBeInProcess),
        patience,
        formatLevel());
    if (discovery instanceof DatabaseDiscovery database) {
      checkElastic(options, TransportReader.DATA_SOURCE + " is set");
      if (database.outageTolerance().compareTo(lease.multipliedBy(3)) < 0) {
        keys.problem(
            TransportReader.TOLERANCE,
            Durations.format(database.outageTolerance()),
            "at least three times supervised.lease.duration, which is " + Durations.format(lease));
      }
    } else if (discovery instanceof HostsDiscovery hosts
        && hosts.isUnlisted()
        && keys.problems().isEmpty()) {
      checkElastic(options, hosts.self() + " is not in supervised.transport.hosts");
    }
    requireChoiceOfTwoHosts(discovery, options);
    return options;
  }

  /** Beyond loopback discovery, a firewall or proxy can refuse the connections to a node that still runs its children. */
  private boolean trustsRefusals(Discovery discovery) {
    if (!(discovery instanceof LocalDiscovery)) {
      return keys.choice(TAKEOVER, "strict", "fast").equals("fast");
    }
    if (keys.choice(TAKEOVER, "fast", "strict").equals("strict")) {
      keys.problem(
          TAKEOVER,
          "strict",
          "'fast', or supervised.transport.hosts: on one machine a refused connection"
              + " always proves that the node has stopped");
    }
    return true;
  }

  /** Neither of two voters can tell the other's crash from a partition, so no default is both safe and survives a crash. */
  private void requireChoiceOfTwoHosts(Discovery discovery, OwnershipOptions options) {
    if (discovery instanceof HostsDiscovery hosts
        && hosts.endpoints().size() == 2
        && options.tieBreaker().isEmpty()
        && !options.available()
        && keys.raw(TAKEOVER).isEmpty()) {
      keys.problem(
          TAKEOVER,
          "",
          "a choice, since supervised.transport.hosts lists two hosts, and neither can tell a crash"
              + " of the other from a firewall. To survive a crash safely, list a third host, or set"
              + " supervised.quorum.tie-breaker=jdbc and " + DATA_SOURCE
              + ". Otherwise set 'strict',"
              + " with which children run only while both hosts do, or 'fast', with which one host"
              + " continues, but children run twice if a firewall or proxy rejects connections");
    }
  }

  private int formatLevel() {
    return keys.number(FORMAT_LEVEL, FormatGate.BASELINE, FormatGate.CURRENT, FormatGate.CURRENT);
  }

  private void checkElastic(OwnershipOptions options, String reason) {
    if (options.available()) {
      keys.problem("supervised.partition", "available", "'safe', since " + reason);
    }
  }

  /** The number of pods cannot be discovered, so DNS discovery needs a configured quorum size that rules out a second cluster. */
  private OptionalInt quorum(Discovery discovery) {
    if (discovery instanceof DatabaseDiscovery) {
      keys.raw(QUORUM)
          .ifPresent(value -> keys.problem(
              QUORUM, value, "no value, since " + TransportReader.DATA_SOURCE + " is set"));
      return OptionalInt.empty();
    }
    if (discovery.isDynamic() && keys.raw(QUORUM).isEmpty()) {
      keys.problem(
          QUORUM,
          "",
          "a majority of the maximum number of nodes, such as 2 for 3 nodes, since"
              + " supervised.transport.dns is set");
    }
    int least = discovery.isDynamic() ? 2 : 1;
    int most = discovery.isDynamic() ? MOST_PODS : discovery.endpoints().size();
    return keys.optionalNumber(QUORUM, least, most)
        .map(OptionalInt::of)
        .orElse(OptionalInt.empty());
  }

  private Optional<TieBreaker> tieBreaker(String cluster, Duration lease, boolean mayBeInProcess) {
    Optional<String> database = keys.raw(TransportReader.DATA_SOURCE);
    String key = "supervised.quorum.tie-breaker";
    String kind =
        database.isPresent() ? keys.choice(key, "jdbc", "none") : keys.choice(key, "none", "jdbc");
    String name = keys.raw(DATA_SOURCE).or(() -> database).orElse("");
    return kind.equals("jdbc")
        ? Optional.of(
            new JdbcTieBreaker(() -> dataSources.find(name), cluster, lease, mayBeInProcess))
        : Optional.empty();
  }
}
