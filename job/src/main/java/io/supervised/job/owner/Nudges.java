package io.supervised.job.owner;

import static java.util.Objects.requireNonNull;

import io.supervised.ClusterNode;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.core.QueueMachine;
import io.supervised.spi.ChildActivation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Asks nodes to make an exchange with one queue, each once until it has done so. Thread-safe. */
final class Nudges {

  /** A node that the queue does not know may have no worker. */
  private static final int GREETINGS = 5;

  private final Supervisor supervisor;
  private final ChildActivation activation;
  private final String queue;
  private final Runnable retryLater;

  /** By their incarnations. */
  private final Set<String> asked = ConcurrentHashMap.newKeySet();

  /** The nodes that may not know of this opening of the queue, with the tries that remain. */
  private final Map<String, Integer> unaware = new ConcurrentHashMap<>();

  private final Set<String> failed = ConcurrentHashMap.newKeySet();

  Nudges(Supervisor supervisor, ChildActivation activation, String queue, Runnable retryLater) {
    this.supervisor = supervisor;
    this.activation = activation;
    this.queue = queue;
    this.retryLater = retryLater;
    supervisor.nodes().forEach(node -> unaware.put(node.incarnation().toString(), GREETINGS));
  }

  void heardFrom(String node) {
    asked.remove(node);
    unaware.remove(node);
  }

  /** Lets the nodes that could not be reached be asked again. */
  void forgetFailures() {
    for (String node : List.copyOf(failed)) {
      failed.remove(node);
      asked.remove(node);
    }
  }

  /** It calls from another thread, because a call in the turn would wait for the commits before it. */
  void send(QueueMachine machine, Map<String, ClusterNode> members) {
    asked.retainAll(members.keySet());
    unaware.keySet().retainAll(members.keySet());
    Set<String> nodes = machine.nodesToWake(asked);
    unaware.keySet().stream().filter(node -> !asked.contains(node)).forEach(nodes::add);
    asked.addAll(nodes);
    if (!nodes.isEmpty()
        && !activation.forkWithoutRequest(
            () -> nodes.forEach(node -> nudge(node, requireNonNull(members.get(node)))))) {
      nodes.forEach(this::failedAt);
    }
  }

  /** The call is not one-way, because its loss would then be logged whenever a node leaves. */
  private void nudge(String node, ClusterNode member) {
    try {
      var _ = supervisor
          .child(Wakeable.class, Wakeable.BEAN + "@" + member.name())
          .runAsync(worker -> worker.nudge(queue))
          .whenComplete((_, failure) -> {
            if (failure != null) {
              failedAt(node);
            }
          });
    } catch (SupervisedException refused) {
      failedAt(node);
    }
  }

  private void failedAt(String node) {
    unaware.computeIfPresent(node, (_, tries) -> tries == 1 ? null : tries - 1);
    failed.add(node);
    retryLater.run();
  }
}
