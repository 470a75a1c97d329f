package io.supervised.engine.node;

import io.supervised.ClusterNode;
import io.supervised.engine.base.problem.MissingNode;
import io.supervised.engine.base.problem.ProblemList;
import io.supervised.engine.call.CallerCounts;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.metrics.NodeMetrics;
import io.supervised.engine.cluster.arbiter.DatabaseProof;
import io.supervised.engine.cluster.arbiter.NodeRegistration;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.tls.CertificateMonitor;
import io.supervised.engine.cluster.tls.ReloadingContext;
import io.supervised.engine.cluster.tls.TlsSocketFactory;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Input.Tick;
import io.supervised.engine.node.event.NodeHealth;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Answers monitoring questions about a running node and its cluster: health, problems, calls and certificates. Thread-safe. */
public final class NodeMonitor {

  private static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final Duration DATABASE_CHECK_INTERVAL = Duration.ofSeconds(5);

  final MembershipProblems membership;
  final PauseDetector pauses;

  private final NodeWiring parts;

  private final QuorumDiagnosis diagnosis;

  private final ClusterProblems problems;

  private final List<CertificateMonitor> certificates = new ArrayList<>();

  NodeMonitor(NodeWiring parts) {
    this.parts = parts;

    parts.historySync.ifPresent(
        historySync -> parts.host.problems().onRunFailure(historySync::runFailed));
    Discovery discovery = parts.configuration.cluster().discovery();
    this.membership = new MembershipProblems(
        discovery instanceof HostsDiscovery ? discovery.addresses() : List.of(), Instant::now);
    this.pauses = new PauseDetector(parts.configuration.ownership().lease(), System::nanoTime);
    this.diagnosis = new QuorumDiagnosis(
        pauses,
        this::discoveryProblem,
        discovery instanceof DatabaseDiscovery database
            ? database.outageTolerance()
            : Duration.ZERO);

    this.problems = new ClusterProblems(parts.survey, parts.lifecycle::problems);

    parts.lifecycle.reports(membership::problems);
    parts.lifecycle.reportsOne(this::discoveryProblem);

    parts.lifecycle.onJoin(
        this::sampleCalls); // or the first calls would be spread over the time of the join
    parts.lifecycle.everyBlocking(NodeMetrics.INTERVAL, this::sampleCalls);
    watchDatabases();
    if (parts.connections.network().sockets() instanceof TlsSocketFactory tls
        && tls.context().expiry().isPresent()) {
      watchCertificate("transport", tls.context());
    }
  }

  private void watchDatabases() {
    StoreKindCheck stores = new StoreKindCheck();
    DatabaseProof proof = parts.connections.proof();
    MissingKeys keys = new MissingKeys(ProtocolSetup.databases(parts.configuration));
    parts.lifecycle.reportsOne(keys::problem);
    parts.lifecycle.everyBlocking(MissingKeys.INTERVAL, keys::check);
    parts.lifecycle.reportsOne(proof::problem);
    parts.lifecycle.reportsOne(() -> stores.compare(parts.loop.state().members()));
    parts.lifecycle.everyBlocking(DATABASE_CHECK_INTERVAL, () -> {
      State state = parts.loop.state();
      stores.compare(state.members());
      proof.review(JoinSequence.otherMembers(state));
    });
  }

  /** Reports the expiry of a certificate as a problem. To be called before the join. */
  public void watchCertificate(String use, ReloadingContext context) {
    CertificateMonitor certificate = new CertificateMonitor(
        use, parts.name, context, parts.configuration.admin().certificateWarning());
    certificates.add(certificate);
    parts.lifecycle.reportsOne(certificate::problem);
    parts.lifecycle.onJoin(() -> certificate.check(Instant.now()));
    parts.lifecycle.everyBlocking(
        CERTIFICATE_CHECK_INTERVAL, () -> certificate.check(Instant.now()));
  }

  private void sampleCalls() {
    long now = System.nanoTime();
    CallerCounts callers = parts.calls.router().counts();
    callers.sample(now);
    if (parts.host.countsCalls()) {
      parts.host.metrics().sample(now, callers.unanswered());
    }
  }

  /** Explains a loss of quorum at the moment that it happens. */
  String quorumLoss(List<ClusterNode> members) {
    return diagnosis.cause(members, Instant.now());
  }

  /** Returns the nodes of this node's problem {@code node-missing}. */
  public List<MissingNode> missingNodes() {
    return membership.missing();
  }

  private Optional<Problem> discoveryProblem() {
    return parts.connections.registration().flatMap(NodeRegistration::problem);
  }

  /** Returns the problems of all members, waiting for the others for {@code wait} or a second, whichever is shorter. */
  public ProblemList problems(Duration wait) {
    return problems.gather(wait);
  }

  /** Checks liveness by letting the event loop take one more turn. */
  public NodeHealth health(boolean readyWithQuorum) {
    State before = parts.loop.state();
    parts.loop.post(new Tick());
    boolean live = parts.loop.awaitUninterruptibly(now -> !now.equals(before), LIVENESS_TIMEOUT);
    NodeId self = before.self().id();
    boolean acceptsChildren = !before.isDraining(self) && !before.isLeaving(self);
    return new NodeHealth(true, acceptsChildren && (!readyWithQuorum || before.hasQuorum()), live);
  }

  /**
   * Returns the call statistics of the last minute, by the name of each node that answers within a second.
   *
   * @param named children to report
   * @param busiest how many other children each node reports
   */
  public Map<String, CallReport> calls(Collection<String> named, int busiest) {
    List<String> children = List.copyOf(named);
    Map<String, CallReport> reports = new TreeMap<>(parts
        .survey
        .askOthers(node -> node.call(operator -> operator.calls(children, busiest)))
        .join());
    reports.put(parts.name, parts.host.calls(children, busiest));
    return reports;
  }

  /** Returns the names of the members that accept no children, because they are drained or leaving. */
  public Set<String> drainedNodes() {
    State state = parts.loop.state();
    return state.members().stream()
        .filter(member -> DepartureTracker.isLeavingOrDraining(state, member.id()))
        .map(Member::name)
        .collect(Collectors.toSet());
  }

  public List<CertificateMonitor> certificates() {
    return List.copyOf(certificates);
  }
}
