package io.supervised.engine.cluster.arbiter;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.supervised.engine.base.database.DatabaseLog;
import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.cluster.peer.Inquiry.Reply;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.peer.PeerNetwork;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One attempt of a {@link DatabaseProof}: writes the marks, asks the nodes, removes the marks, and evaluates the answers.
 *
 * <p>The question maps each role to its mark. The answer maps each role that both nodes have to {@link #FOUND},
 * {@link #MISSING} or the text of a failure.
 */
final class ProofRound {

  static final String FOUND = "found";
  static final String MISSING = "missing";

  /** The key of the responding node's name. */
  static final String NODE = "node";

  /** The key that says whether the responding node has passed its own proof. */
  static final String PASSED = "passed";

  private final List<SharedDatabase> databases;
  private final Function<SharedDatabase, Duration> limit;
  private final Map<String, String> marks = new ConcurrentHashMap<>();
  private final Map<DatabaseRole, String> writeFailures = new ConcurrentHashMap<>();
  private final List<Reply> replies = new ArrayList<>();

  /** One node's answer for one role. */
  private record Finding(String node, boolean passed, DatabaseRole role, String result) {}

  ProofRound(List<SharedDatabase> databases, Function<SharedDatabase, Duration> limit) {
    this.databases = databases;
    this.limit = limit;
  }

  void ask(Collection<Address> addresses, PeerNetwork network) throws InterruptedException {
    try {
      replies.addAll(network.inquire(addresses, this::writeMarks));
    } finally {
      databases.forEach(this::removeMark);
    }
  }

  /** The first node that responds causes the writes, so a node that is alone makes none. */
  private synchronized Map<String, String> writeMarks() {
    if (marks.isEmpty() && writeFailures.isEmpty()) {
      for (SharedDatabase database : databases) {
        try {
          marks.put(database.role().name(), database.writeMark(limit.apply(database)));
        } catch (Exception failed) {
          writeFailures.put(database.role(), SqlErrors.describe(failed));
        }
      }
    }
    return marks;
  }

  private void removeMark(SharedDatabase database) {
    String mark = marks.get(database.role().name());
    try {
      if (mark != null) {
        database.removeMark(mark, limit.apply(database));
      }
    } catch (Exception failed) {
      DatabaseLog.LOG.debugf(failed, "the row %s remains; no node reads it", mark);
    }
  }

  private Stream<Finding> findings(Reply reply) {
    Map<String, String> answer = reply.answer();
    return databases.stream()
        .map(SharedDatabase::role)
        .filter(role -> answer.containsKey(role.name()))
        .map(role -> new Finding(
            "'" + answer.get(NODE) + "' at " + NodePorts.of(reply.address()),
            Boolean.parseBoolean(answer.get(PASSED)),
            role,
            Objects.requireNonNull(answer.get(role.name()))));
  }

  private Stream<Finding> findings() {
    return replies.stream().flatMap(this::findings);
  }

  /** The nodes that need not be asked again. */
  List<NodeId> settled() {
    return replies.stream()
        .filter(reply -> writeFailures.isEmpty() || reply.answer().isEmpty())
        .filter(reply -> findings(reply).allMatch(finding -> finding.result.equals(FOUND)))
        .flatMap(reply -> Stream.ofNullable(reply.node()))
        .toList();
  }

  /** The roles in which a node that has passed its own proof uses this node's database. */
  List<DatabaseRole> confirmed() {
    return findings()
        .filter(finding -> finding.passed && finding.result.equals(FOUND))
        .map(Finding::role)
        .toList();
  }

  /** Ignores a node that is still starting if the cluster has confirmed the role: it is that node which will be refused. */
  List<String> differences(Set<DatabaseRole> confirmed) {
    return findings()
        .filter(finding -> finding.result.equals(MISSING))
        .filter(finding -> finding.passed || !confirmed.contains(finding.role))
        .collect(groupingBy(Finding::role, TreeMap::new, mapping(Finding::node, joining(", "))))
        .entrySet()
        .stream()
        .map(missing -> DatabaseLog.LOG.markMissing(missing.getKey().key(), missing.getValue()))
        .toList();
  }

  /** The names of the nodes that were asked about the store's database, and have none. */
  List<String> withoutStore() {
    String role = DatabaseRole.STORE.name();
    return replies.stream()
        .map(Reply::answer)
        .filter(answer -> marks.containsKey(role) && !answer.containsKey(role))
        .flatMap(answer -> Stream.ofNullable(answer.get(NODE)))
        .toList();
  }

  List<String> requiredWriteFailures() {
    return writeFailures.entrySet().stream()
        .filter(failure -> failure.getKey().isRequired())
        .map(failure -> DatabaseLog.LOG.markNotWritten(failure.getKey().key(), failure.getValue()))
        .toList();
  }

  /** The failures of other nodes, in the required roles that the cluster has not confirmed. */
  List<String> requiredReadFailures(Set<DatabaseRole> confirmed) {
    return findings()
        .filter(finding -> finding.role.isRequired() && !confirmed.contains(finding.role))
        .filter(finding -> !finding.result.equals(FOUND) && !finding.result.equals(MISSING))
        .map(finding ->
            DatabaseLog.LOG.markNotRead(finding.node, finding.role.key(), finding.result))
        .toList();
  }

  /** Whether fewer nodes than expected have responded, and one of them may be at a silent address. */
  boolean mayHaveMissed(int expected) {
    return replies.stream().anyMatch(Reply::silent)
        && replies.stream().filter(reply -> reply.node() != null).count() < expected;
  }
}
