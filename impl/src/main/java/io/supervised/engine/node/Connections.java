package io.supervised.engine.node;

import io.supervised.StartupException;
import io.supervised.engine.base.database.SchemaCheck;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.arbiter.DatabaseProof;
import io.supervised.engine.cluster.arbiter.NodeRegistration;
import io.supervised.engine.cluster.arbiter.StorePresence;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.Inquiry;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.peer.Outsiders;
import io.supervised.engine.cluster.peer.PeerEvents;
import io.supervised.engine.cluster.peer.PeerLog;
import io.supervised.engine.cluster.peer.PeerNetwork;
import io.supervised.engine.cluster.peer.PeerOptions;
import io.supervised.engine.cluster.tls.LocalSecret;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Input.Connected;
import io.supervised.engine.core.message.Input.Foreign;
import io.supervised.engine.core.message.Input.HostsFound;
import io.supervised.engine.core.message.Input.Received;
import io.supervised.engine.core.message.Input.Refused;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.node.application.ApplicationCheck;
import io.supervised.engine.node.event.DepartureTracker;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The connections of a node to the others: its ports, the protocol's network with the life socket, and the data grid.
 *
 * @param self the member record that this node announces
 * @param departures the network's evidence of how other nodes depart
 * @param registration present with database discovery
 * @param presence present with a database store
 */
record Connections(
    NodePorts ports,
    PeerNetwork network,
    Cluster cluster,
    Member self,
    DepartureTracker departures,
    Optional<NodeRegistration> registration,
    DatabaseProof proof,
    ApplicationCheck applications,
    Optional<StorePresence> presence) {

  /** Opens all connections; if it throws, nothing is left open. */
  static Connections open(NodePlan plan, EventLoop loop, Supplier<Time> clock) {
    ClusterOptions options = plan.configuration().cluster();
    Discovery discovery = options.discovery();
    List<SharedDatabase> databases = ProtocolSetup.databases(plan.configuration());
    SchemaCheck.run(databases, "supervised-schema");
    // before the ports are bound: nodes that start together must find each other at once
    Cluster cluster = new Cluster(options, plan.loader(), plan.applicationLoaders());
    try {
      return discovery
          .selectEndpoint(
              options.startTimeout(),
              ports -> listenAt(ports, plan, cluster, databases, loop, clock))
          .get();
    } catch (StartupException explained) {
      throw explained;
    } catch (Exception failed) {
      throw EngineLog.LOG.notConnected(options.name(), String.valueOf(failed.getMessage()), failed);
    }
  }

  /** Claims the ports with the life socket, and returns the remaining steps, for which other nodes need not wait. */
  private static Supplier<Connections> listenAt(
      NodePorts ports,
      NodePlan plan,
      Cluster cluster,
      List<SharedDatabase> databases,
      EventLoop loop,
      Supplier<Time> clock) {
    Configuration configuration = plan.configuration();
    ClusterOptions options = configuration.cluster();
    String name = configuration.nodeName().orElse(options.discovery().nameAt(ports));
    NodeSocketFactory sockets = options
        .authentication()
        .map(required ->
            required.sockets(name, Outsiders.notice(options.name(), ports.lifeAddress())))
        .orElse(NodeSocketFactory.PLAIN);
    NodeId id = new NodeId(UUID.randomUUID());
    PeerOptions peers = new PeerOptions(
        options.name(),
        ports.lifeAddress(),
        options.discovery().addresses(),
        configuration.ownership().lease(),
        configuration.ownership().trustsRefusals(),
        clock,
        "supervised-" + name + "-",
        sockets,
        options.discovery().isDynamic()
            ? Optional.of(options.discovery()::addresses)
            : Optional.empty(),
        ProtocolSetup.hasElasticList(configuration));
    if (ProtocolSetup.isUnlisted(configuration)) {
      PeerLog.LOG.unlisted(ports);
    }
    DepartureTracker departures = new DepartureTracker();
    ApplicationCheck applications = new ApplicationCheck(configuration);
    PeerNetwork network =
        listen(peers, ports, id, new PeerEventAdapter(loop, cluster, departures, applications));
    DatabaseProof proof = new DatabaseProof(name, databases, network, peers.lease());
    network.answerInquiries((requester, question) -> question.containsKey(Inquiry.GREETING)
        ? applications.answer()
        : proof.answer(requester, question));
    Optional<StorePresence> presence = options
        .store()
        .flatMap(Store::users)
        .map(table -> new StorePresence(
            table,
            options.name(),
            options.discovery(),
            network,
            loop::state,
            peers.threadPrefix() + "presence"));
    Optional<NodeRegistration> registration =
        options.discovery() instanceof DatabaseDiscovery database
            ? Optional.of(
                new NodeRegistration(database, loop::post, peers.threadPrefix() + "registration"))
            : Optional.empty();
    return () -> {
      try {
        registration.ifPresent(own -> own.open(id, options.startTimeout()));
        if (peers.isOneMachine()
            || options.authentication().filter(LocalSecret.class::isInstance).isPresent()) {
          requireNoOutsider(network, options.discovery());
        }
        cluster.connect(ports, peerPorts(options.discovery(), network), name, sockets);
      } catch (RuntimeException failed) {
        registration.ifPresent(NodeRegistration::close);
        network.close();
        throw failed;
      }
      Member self = new Member(
          id,
          name,
          ports.lifeAddress(),
          cluster.gridAddress(),
          ProtocolSetup.settings(configuration, cluster.registry()),
          ProtocolSetup.labels(plan));
      return new Connections(
          ports, network, cluster, self, departures, registration, proof, applications, presence);
    };
  }

  private static void requireNoOutsider(PeerNetwork network, Discovery discovery) {
    try {
      network.requireNoOutsider(discovery.addresses());
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw EngineLog.LOG.interrupted();
    }
  }

  /** Looks for peers first: data grids that know different subsets of the nodes would form separate clusters, and take long to merge. */
  private static List<NodePorts> peerPorts(Discovery discovery, PeerNetwork network) {
    return discovery.isDynamic()
        ? network.discoverAddresses().stream().map(NodePorts::of).toList()
        : discovery.endpoints();
  }

  private static PeerNetwork listen(
      PeerOptions peers, NodePorts ports, NodeId id, PeerEventAdapter feed) {
    try {
      return new PeerNetwork(peers, id, feed);
    } catch (IOException bindFailure) {
      throw EngineLog.LOG.notListening(
          ports.lifeAddress(), String.valueOf(bindFailure.getMessage()), bindFailure);
    }
  }

  /** Closes the data grid, then the network, and so the life socket last. */
  void close() {
    proof.close();
    cluster.close();
    registration.ifPresent(NodeRegistration::close);
    network.close();
  }

  /** Converts network events into inputs of the core, and notifies the data grid of reachable nodes. */
  private record PeerEventAdapter(
      EventLoop loop, Cluster cluster, DepartureTracker departures, ApplicationCheck applications)
      implements PeerEvents {

    @Override
    public void connected(Address address, NodeId node) {
      departures.met(address, node);
      loop.post(new Connected(address, node));
      cluster.onPeerConnected(address);
    }

    @Override
    public void refused(Address address, Time begun) {
      departures.refused(address);
      loop.post(new Refused(address, begun));
    }

    @Override
    public void foreign(Address address, Time begun) {
      loop.post(new Foreign(address, begun));
    }

    @Override
    public void addressesChanged(List<Address> addresses) {
      loop.post(new HostsFound(addresses));
    }

    @Override
    public void forgotten(Address address) {
      cluster.forget(address);
    }

    @Override
    public void received(NodeId from, Message message) {
      departures.known().heard(from, message);
      applications.onMessage(message);
      if (!(message instanceof Message.Removed)) {
        loop.post(new Received(from, message));
      }
    }
  }
}
