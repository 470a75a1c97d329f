package io.supervised.engine.admin.operator;

import io.supervised.QuorumLostException;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.health.NodeSurvey;
import io.supervised.engine.operator.NodeActivity;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.placement.Releases;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Sends operators' requests to the nodes that can answer them. Methods block; thread-safe. */
public record ClusterOperator(
    LocalOperator local, NodeSurvey nodes, ChildNames names, RegistryLookup registry) {

  private static final Duration REQUEST_TIMEOUT = TargetChild.WAIT.multipliedBy(3);
  private static final Backoff RETRY = new Backoff(6, 100);

  /** The address of each member, by name. */
  public Map<String, String> addresses() {
    return new TreeMap<>(byName(member -> NodePorts.of(member.address()).toString()));
  }

  /** The release of the application on each member, by name, oldest member first. */
  public Map<String, String> releases() {
    return byName(Releases::of);
  }

  private Map<String, String> byName(Function<Member, String> fact) {
    Map<String, String> facts = new LinkedHashMap<>();
    nodes.state().get().members().forEach(member -> facts.put(member.name(), fact.apply(member)));
    return facts;
  }

  /** Returns the answers by node name. Nodes that are silent for a second are missing. */
  public <R> Map<String, R> survey(Function<NodeOperator, R> question) {
    var pending = nodes.<R>askOthers(node -> node.callAsync(question::apply));
    R own = question.apply(local);
    Map<String, R> answers = new TreeMap<>(Waits.join(pending));
    answers.put(nodes.self(), own);
    return answers;
  }

  /** Returns the names of the members that are missing from the answers of a survey. */
  public List<String> silent(Map<String, ?> answers) {
    return addresses().keySet().stream()
        .filter(node -> !answers.containsKey(node))
        .toList();
  }

  public Map<String, NodeActivity> activity() {
    return survey(NodeOperator::activity);
  }

  /** Lets the events of all nodes that answer show what an operator has done. The child is empty unless that concerns one. */
  public void recordAction(String child, String action) {
    UUID id = UUID.randomUUID();
    String via = nodes.self();
    var _ = survey(node -> node.recordAction(id, via, child, action));
  }

  /** The first stuck runs, by name. */
  public List<String> stuckRuns(int limit) {
    return survey(node -> node.stuckRuns(limit)).values().stream()
        .flatMap(List::stream)
        .distinct()
        .sorted()
        .limit(limit)
        .toList();
  }

  int resolveParked(String child, boolean discard) {
    return askHolder(child, (operator, segment) -> operator.resolveParked(segment, child, discard));
  }

  /** Asks one member a question that may take longer than a survey. */
  <R> R ask(String node, Function<NodeOperator, R> question) {
    return nodes.at(RegistrarNames.at(node), REQUEST_TIMEOUT).call(question::apply);
  }

  /** Passes a request and the child's segment to its holder, and repeats it while the answer is empty. */
  public <R> R askHolder(String child, BiFunction<NodeOperator, Integer, Optional<R>> request) {
    String node = names.nodeIn(child);
    if (child.chars().anyMatch(Character::isISOControl)
        || (node != null && !addresses().containsKey(node))) {
      throw AdminLog.LOG.noChild(child);
    }
    long end = System.nanoTime() + TargetChild.WAIT.toNanos();
    long backoff = RETRY.millis(); // most activations take only milliseconds
    do {
      int segment = registry.segmentOf(child);
      String holder = node == null ? RegistrarNames.of(segment) : RegistrarNames.at(node);
      try {
        Optional<R> answer =
            nodes.at(holder, REQUEST_TIMEOUT).call(operator -> request.apply(operator, segment));
        if (answer.isPresent()) {
          return answer.get();
        }
      } catch (QuorumLostException lost) {
        throw AdminLog.LOG.noQuorum(child);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(backoff));
      backoff = RETRY.following(backoff);
    } while (System.nanoTime() - end < 0);
    throw AdminLog.LOG.unavailable(child, TargetChild.WAIT.toSeconds());
  }
}
