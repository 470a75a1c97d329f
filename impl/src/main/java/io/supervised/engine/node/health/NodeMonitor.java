package io.supervised.engine.node.health;

import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.base.problem.MissingNode;
import io.supervised.engine.base.problem.ProblemList;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.call.monitor.CallerCounts;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.metrics.NodeMetrics;
import io.supervised.engine.cluster.arbiter.DatabaseProof;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.tls.CertificateMonitor;
import io.supervised.engine.cluster.tls.ReloadingContext;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Input.Tick;
import io.supervised.engine.node.event.NodeHealth;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.schedule.NodeLifecycle;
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
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers monitoring questions about a running node and its cluster: health, problems, calls and certificates. Thread-safe. */
public final class NodeMonitor {

  private static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(5);

  public final MembershipProblems membership;
  public final PauseDetector pauses;
  public final QuorumDiagnosis diagnosis;

  private final Duration certificateWarning;
  private final NodeLifecycle lifecycle;
  private final EventLoop loop;
  private final NodeSurvey survey;
  private final ChildHost host;
  private final CallerCounts callers;
  private final BooleanSupplier restoring;
  private final ClusterProblems problems;
  private final List<CertificateMonitor> certificates = new ArrayList<>();

  public NodeMonitor(
      Configuration configuration,
      NodeLifecycle lifecycle,
      EventLoop loop,
      NodeSurvey survey,
      ChildHost host,
      CallerCounts callers,
      BooleanSupplier restoring,
      Supplier<Optional<Problem>> discoveryProblem) {
    this.certificateWarning = configuration.admin().certificateWarning();
    this.lifecycle = lifecycle;
    this.loop = loop;
    this.survey = survey;
    this.host = host;
    this.callers = callers;
    this.restoring = restoring;
    Discovery discovery = configuration.cluster().discovery();
    this.membership = new MembershipProblems(
        discovery instanceof HostsDiscovery ? discovery.addresses() : List.of(), Instant::now);
    this.pauses = new PauseDetector(configuration.ownership().lease(), System::nanoTime);
    this.diagnosis = new QuorumDiagnosis(pauses, discoveryProblem, discovery.outageTolerance());

    this.problems = new ClusterProblems(survey, lifecycle::problems);

    lifecycle.reports(() -> {
      State state = loop.state();
      return membership.problems(state.self(), !state.awaitedGhosts().isEmpty());
    });
    ClockOffsets clocks = new ClockOffsets();
    lifecycle.reportsOne(clocks::problem);
    lifecycle.everyBlocking(
        ClockOffsets.INTERVAL, () -> clocks.check(survey, host.deliveries().clock()));
    lifecycle.reportsOne(discoveryProblem);

    lifecycle.onJoin(
        this::sampleCalls); // or the first calls would be spread over the time of the join
    lifecycle.everyBlocking(NodeMetrics.INTERVAL, this::sampleCalls);
  }

  /** Reports databases that differ between the members or have lost their keys. To be called before the join. */
  public void watchDatabases(DatabaseProof proof, List<SharedDatabase> databases) {
    StoreKindCheck stores = new StoreKindCheck();
    MissingKeys keys = new MissingKeys(databases);
    lifecycle.reportsOne(keys::problem);
    lifecycle.everyBlocking(MissingKeys.INTERVAL, keys::check);
    lifecycle.reportsOne(proof::problem);
    lifecycle.reportsOne(() -> stores.compare(loop.state().members()));
    lifecycle.everyBlocking(DatabaseProof.REVIEW_INTERVAL, () -> {
      stores.compare(loop.state().members());
      proof.review(loop.otherMembers());
    });
  }

  /** Reports the expiry of a certificate as a problem. To be called before the join. */
  public void watchCertificate(String use, ReloadingContext context) {
    CertificateMonitor certificate =
        new CertificateMonitor(use, survey.self(), context, certificateWarning);
    certificates.add(certificate);
    lifecycle.reportsOne(certificate::problem);
    lifecycle.onJoin(() -> certificate.check(Instant.now()));
    lifecycle.everyBlocking(CertificateMonitor.INTERVAL, () -> certificate.check(Instant.now()));
  }

  private void sampleCalls() {
    long now = System.nanoTime();
    callers.sample(now);
    if (host.countsCalls()) {
      host.metrics().sample(now, callers.unanswered());
    }
  }

  /** Returns the nodes of this node's problem {@code node-missing}. */
  public List<MissingNode> missingNodes() {
    return membership.missing();
  }

  /** Returns the problems of all members, waiting for the others for {@code wait} or a second, whichever is shorter. */
  public ProblemList problems(Duration wait) {
    return problems.gather(wait);
  }

  /** Checks liveness by letting the event loop take one more turn. */
  public NodeHealth health(boolean readyWithQuorum) {
    State before = loop.state();
    loop.post(new Tick());
    boolean live = loop.awaitUninterruptibly(now -> !now.equals(before), LIVENESS_TIMEOUT);
    NodeId self = before.self().id();
    boolean acceptsChildren = !restoring.getAsBoolean() && !before.isLeavingOrDraining(self);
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
    Map<String, CallReport> reports = new TreeMap<>(Waits.join(
        survey.askOthers(node -> node.call(operator -> operator.calls(children, busiest)))));
    reports.put(survey.self(), host.calls(children, busiest));
    return reports;
  }

  /** Completes within a second with the children that would gain from {@code @Pipelined}. */
  public CompletionStage<List<String>> commitBound() {
    List<String> own = host.commitBound(System.nanoTime());
    return survey
        .askOthers(node -> node.call(operator -> operator.commitBound()))
        .thenApply(
            others -> Stream.concat(own.stream(), others.values().stream().flatMap(List::stream))
                .toList());
  }

  /** Returns the names of the members that accept no children, because they are drained or leaving. */
  public Set<String> drainedNodes() {
    State state = loop.state();
    return state.members().stream()
        .filter(member -> state.isLeavingOrDraining(member.id()))
        .map(Member::name)
        .collect(Collectors.toSet());
  }

  public List<CertificateMonitor> certificates() {
    return List.copyOf(certificates);
  }
}
