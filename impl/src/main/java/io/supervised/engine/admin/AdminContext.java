package io.supervised.engine.admin;

import io.supervised.Supervisor;
import io.supervised.engine.base.problem.ProblemList;
import io.supervised.engine.cluster.tls.CertificateMonitor;
import io.supervised.engine.node.event.NodeHealth;
import io.supervised.engine.node.options.Setting;
import io.supervised.engine.operator.NodeActivity;
import io.supervised.engine.segment.directory.PassivatedChildren;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parts of a node that the built-in routes use.
 *
 * @param cluster the cluster's name
 * @param supervisor sees the children of all named supervisors, by their full names
 * @param activity asks the nodes, and returns the answers by their names
 * @param problems gathers the problem list within the given time
 */
public record AdminContext(
    String cluster,
    Supervisor supervisor,
    PassivatedChildren passivated,
    CallReports calls,
    Supplier<Map<String, NodeActivity>> activity,
    RecentEvents events,
    Supplier<NodeHealth> health,
    List<Setting> settings,
    Function<Duration, ProblemList> problems,
    Supplier<Set<String>> drainedNodes,
    List<CertificateMonitor> certificates,
    Supplier<FormatReport> formats,
    Supplier<Optional<Instant>> lastBackup) {}
