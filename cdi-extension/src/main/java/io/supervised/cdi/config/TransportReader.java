package io.supervised.cdi.config;

import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.DnsDiscovery;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.peer.NodeTable;
import io.supervised.engine.cluster.tls.SharedSecret;
import io.supervised.engine.jdbc.arbiter.JdbcNodeTable;
import io.supervised.engine.node.options.Configuration;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code supervised.transport.*}. */
record TransportReader(Keys keys) {

  static final String DATA_SOURCE = "supervised.transport.data-source";
  static final String TOLERANCE = "supervised.transport.outage-tolerance";

  private static final Duration DEFAULT_TOLERANCE = Duration.ofSeconds(30);
  private static final String PORT = "supervised.transport.port";
  static final String DNS = "supervised.transport.dns";
  private static final Pattern SERVICE = Pattern.compile("[A-Za-z0-9._-]{1,253}");
  static final String HOSTS = "supervised.transport.hosts";
  private static final String BIND = "supervised.transport.bind-address";
  static final String INSECURE = "supervised.transport.insecure";
  private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost");
  private static final int HIGHEST_PORT = 32_767 - NodePorts.LIFE_OFFSET;
  private static final Pattern HOST =
      Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+)(?::(\\d{1,5}))?");
  private static final String HOSTS_FORM =
      "comma-separated addresses of all nodes, including this one, each with an"
          + " optional port from 1024 to "
          + HIGHEST_PORT + ", such as 10.0.0.1,10.0.0.2:17900";

  Discovery discovery(String cluster, DataSourceLookup dataSources, boolean mayBeInProcess) {
    int port = keys.number(PORT, 1024, HIGHEST_PORT, Configuration.DEFAULT_PORT);
    int range = keys.number("supervised.transport.port-range", 1, 99, Configuration.DEFAULT_RANGE);
    Optional<String> listed = keys.raw(HOSTS);
    Optional<String> bind = keys.raw(BIND);
    Optional<String> service = keys.text(DNS, "a host name", SERVICE.asMatchPredicate());
    boolean insecure = keys.flag(INSECURE, false);
    Optional<String> source = keys.dataSource(DATA_SOURCE);
    if (source.isPresent()) {
      return database(
          new JdbcNodeTable(() -> dataSources.find(source.get()), cluster, mayBeInProcess),
          bind,
          port,
          insecure);
    }
    if (keys.raw(DATA_SOURCE).isEmpty()) {
      keys.raw(TOLERANCE)
          .ifPresent(
              value -> keys.problem(TOLERANCE, value, "a value only together with " + DATA_SOURCE));
    }
    if (service.isPresent()) {
      if (listed.isPresent()) {
        keys.problem(DNS, service.get(), "no value, since " + HOSTS + " is set");
      }
      return pods(service.get(), bind, port, insecure);
    }
    if (listed.isPresent()) {
      return hosts(listed.get(), bind, port, insecure);
    }
    if (bind.isPresent() && !LOOPBACK.contains(bind.get())) {
      ConfigLog.LOG.withoutHosts(BIND, HOSTS);
    }
    if (port + range > HIGHEST_PORT) {
      keys.problem(
          PORT,
          Integer.toString(port),
          "a port whose range of " + range + " ends at " + HIGHEST_PORT + " or below");
    }
    return new LocalDiscovery(port, range);
  }

  /**
   * Reports a pod that would use loopback discovery without having chosen it. Each pod has a loopback address of its own, so
   * replicas and the pods of a rolling update would each form a cluster.
   */
  void checkInPod() {
    String bind = keys.raw(BIND).orElse("");
    if (keys.isOnKubernetes()
        && !LOOPBACK.contains(bind)
        && Stream.of(DATA_SOURCE, DNS, HOSTS).allMatch(key -> keys.raw(key).isEmpty())) {
      keys.add(ConfigLog.LOG.discoveryNotChosen());
    }
  }

  private Discovery database(NodeTable table, Optional<String> bind, int port, boolean insecure) {
    for (String other : List.of(HOSTS, DNS)) {
      keys.raw(other)
          .ifPresent(
              value -> keys.problem(other, value, "no value, since " + DATA_SOURCE + " is set"));
    }
    Optional<InetAddress> self = ownAddress(bind);
    if (!insecure && !self.map(InetAddress::isLoopbackAddress).orElse(true)) {
      needsSecret();
    }
    return new DatabaseDiscovery(
        place(self, port),
        table,
        keys.duration(
            TOLERANCE,
            Duration.ofSeconds(1),
            Duration.ofDays(1),
            "a duration from 1s to 24h",
            DEFAULT_TOLERANCE));
  }

  /** The address that a node announces if no list names it; empty after a problem was reported. */
  private Optional<InetAddress> ownAddress(Optional<String> bind) {
    Optional<InetAddress> self =
        bind.isPresent() ? OwnAddress.named(bind.get()) : OwnAddress.ofMachine();
    if (self.isEmpty()) {
      keys.problem(
          BIND,
          bind.orElse(""),
          "the one address of this machine at which the other nodes reach it");
    }
    return self;
  }

  private static NodePorts place(Optional<InetAddress> address, int port) {
    return new NodePorts(address.orElseGet(InetAddress::getLoopbackAddress).getHostAddress(), port);
  }

  private Discovery pods(String service, Optional<String> bind, int port, boolean insecure) {
    if (!insecure) {
      needsSecret();
    }
    if (bind.isPresent()) {
      ListedHosts own =
          new ListedHosts(List.of(new NodePorts(bind.get(), port)), InetAddress::getByName);
      if (own.here(patience()).isEmpty() && !own.unknown().isEmpty()) {
        keys.problem(BIND, bind.get(), "an address of this machine; DNS cannot resolve this name");
      }
    }
    InetAddress self = OwnAddress.among(service, bind, InetAddress::getAllByName);
    return new DnsDiscovery(
        service, new NodePorts(self.getHostAddress(), port), InetAddress::getAllByName);
  }

  private void needsSecret() {
    if (!new CredentialsReader(keys).areGiven()) {
      keys.problem(
          CredentialsReader.SECRET,
          "",
          SharedSecret.REQUIREMENTS + ". Or set " + INSECURE
              + "=true on a trusted network: messages are then neither encrypted nor authenticated");
    }
  }

  private Discovery hosts(String listed, Optional<String> bind, int port, boolean insecure) {
    List<NodePorts> places = new ArrayList<>();
    for (String host : listed.split(",", -1)) {
      Matcher parts = HOST.matcher(host.trim());
      if (!parts.matches() || !isPort(parts.group(2))) {
        keys.problem(HOSTS, listed, HOSTS_FORM);
        return new LocalDiscovery(Configuration.DEFAULT_PORT, Configuration.DEFAULT_RANGE);
      }
      String name = parts.group(1).replaceAll("[\\[\\]]", "");
      NodePorts place =
          new NodePorts(name, parts.group(2) == null ? port : Integer.parseInt(parts.group(2)));
      if (!places.contains(place)) {
        places.add(place);
      }
    }
    ListedHosts hosts = new ListedHosts(places, InetAddress::getByName);
    NodePorts self = self(hosts, listed, bind, port);
    if (!insecure && !hosts.areLoopback()) {
      needsSecret();
    }
    return new HostsDiscovery(self, places);
  }

  private static boolean isPort(String digits) {
    if (digits == null) {
      return true;
    }
    int port = Integer.parseInt(digits);
    return port >= 1024 && port <= HIGHEST_PORT;
  }

  /**
   * Selects this node's entry in the host list: the bind address, or the only entry on this machine. A node that may be unlisted falls back
   * to its own address.
   */
  private NodePorts self(ListedHosts hosts, String listed, Optional<String> bind, int port) {
    if (bind.isPresent()) {
      NodePorts said = new NodePorts(bind.get(), port);
      if (!hosts.places().contains(said)) {
        if (mayBeUnlisted(hosts) && !hosts.hasAliasOf(said)) {
          new ListedHosts(List.of(said), hosts.dns()).here(patience());
          return place(ownAddress(bind), port);
        }
        keys.problem(
            BIND, bind.get(), "an address listed in supervised.transport.hosts, with port " + port);
        return said;
      }
      new ListedHosts(List.of(said), hosts.dns()).here(patience()); // must resolve to bind
      return said;
    }
    List<NodePorts> here = hosts.here(patience());
    // a name that does not resolve may be this machine's
    if (here.isEmpty() && hosts.unknown().isEmpty() && mayBeUnlisted(hosts)) {
      return place(ownAddress(bind), port);
    }
    if (here.size() != 1) {
      keys.problem(HOSTS, listed, here.isEmpty() ? missing(hosts.unknown()) : several(here));
      return hosts.places().get(0);
    }
    return here.get(0);
  }

  private boolean mayBeUnlisted(ListedHosts hosts) {
    return new CredentialsReader(keys).areGiven()
        && (hosts.areLoopback() || !hosts.names(OwnAddress.hostName()));
  }

  /** The time to wait for DNS; zero if the configuration is already invalid. */
  private Duration patience() {
    Duration usual = Configuration.defaults().cluster().startTimeout();
    Duration start = keys.duration("supervised.node.start-timeout", usual);
    return keys.problems().isEmpty() ? start : Duration.ZERO;
  }

  private static String missing(List<String> unknown) {
    String expected = "a list with an address of this machine";
    return unknown.isEmpty() ? expected : expected + "; DNS cannot resolve " + unknown;
  }

  private static String several(List<NodePorts> here) {
    return "supervised.transport.bind-address too, since " + here + " are all on this machine";
  }
}
