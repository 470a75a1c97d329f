package io.supervised.engine.admin;

import io.supervised.Supervisor;
import io.supervised.engine.node.event.NodeHealth;
import io.supervised.engine.node.health.NodeMonitor;
import io.supervised.engine.node.options.Setting;
import io.supervised.engine.operator.NodeActivity;
import io.supervised.engine.segment.directory.PassivatedChildren;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The parts of a node that the built-in routes use.
 *
 * @param cluster the cluster's name
 * @param supervisor sees the children of all named supervisors, by their full names
 * @param activity asks the nodes, and returns the answers by their names
 */
public record AdminContext(
    String cluster,
    Supervisor supervisor,
    PassivatedChildren passivated,
    NodeMonitor monitor,
    Supplier<Map<String, NodeActivity>> activity,
    RecentEvents events,
    Supplier<NodeHealth> health,
    List<Setting> settings,
    Supplier<FormatReport> formats,
    Supplier<Optional<Instant>> lastBackup,
    Supplier<Optional<String>> firstStuckRun) {}
