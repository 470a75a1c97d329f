package io.supervised.engine.admin.operator;

import io.supervised.NoSuchChildException;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.engine.feature.unit.UnitLog;
import io.supervised.engine.operator.UnitDecision;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists the open units of work of all nodes, and ends one in place of entities that cannot. Methods block; thread-safe. */
public record ClusterUnits(ClusterOperator cluster) {

  /** One element for each unit and entity, the oldest first. */
  public record Listing(List<OpenUnit> open, List<String> silentNodes) {}

  /** The entities at which a unit has ended, and the reason for each of the others. */
  public record Result(boolean complete, List<String> ended, List<ChildFailure> failures) {}

  /** Lists the unit with that {@link UnitId#label}, or all if it is empty. */
  public Listing list(String label) {
    Map<String, List<OpenUnit>> answers = cluster.survey(node -> node.units(label));
    return new Listing(
        answers.values().stream()
            .flatMap(List::stream)
            .sorted(Comparator.comparing(OpenUnit::since))
            .toList(),
        cluster.silent(answers));
  }

  /**
   * Ends a unit in the same way at all its entities. The coordinator drops its decision last, so that it can be repeated after a failure.
   *
   * @param unverified whether to continue if the coordinator's record cannot be read
   */
  public Result force(String label, boolean commit, boolean unverified) {
    Listing listing = list(label);
    if (!listing.silentNodes().isEmpty()) {
      throw UnitLog.LOG.silentNodes(listing.silentNodes());
    }
    UnitId id = listing.open().stream()
        .findFirst()
        .orElseThrow(() -> UnitLog.LOG.notOpen(label))
        .id();
    Verdict outcome = commit ? Verdict.COMMITTED : Verdict.ABORTED;
    Set<String> entities = new TreeSet<>();
    listing.open().forEach(unit -> entities.addAll(unit.waitingFor()));
    UnitDecision decision;
    boolean verified = true;
    try {
      decision = cluster.askHolder(
          id.coordinator(), (node, segment) -> node.unitDecision(segment, id.coordinator(), id));
    } catch (NoSuchChildException absent) {
      decision = new UnitDecision(Verdict.ABORTED, List.of()); // a decision would have retained it
    } catch (RuntimeException unreadable) {
      if (!unverified) {
        throw UnitLog.LOG.decisionUnreadable(
            id.coordinator(), String.valueOf(unreadable.getMessage()));
      }
      verified = false;
      decision = new UnitDecision(
          listing.open().stream().anyMatch(OpenUnit::committed) ? Verdict.COMMITTED : outcome,
          List.of());
    }
    if (decision.verdict() == Verdict.UNDECIDED) {
      throw UnitLog.LOG.stillDeciding(id.coordinator(), label);
    } else if (decision.verdict() != outcome) {
      throw UnitLog.LOG.decidedOtherwise(id.coordinator(), label, commit ? "abort" : "commit");
    }
    entities.addAll(decision.participants());
    UnitLog.LOG.forcing(
        commit ? "commit" : "abort", label, entities, verified ? "agrees" : "is unreadable");
    Map<String, String> failures = new TreeMap<>();
    entities.forEach(entity -> end(entity, id, commit, failures));
    if (commit && verified && failures.isEmpty()) {
      entities.add(id.coordinator());
      end(id.coordinator(), id, true, failures);
    }
    entities.removeAll(failures.keySet());
    return new Result(failures.isEmpty(), List.copyOf(entities), ChildFailure.of(failures));
  }

  private void end(String entity, UnitId id, boolean commit, Map<String, String> failures) {
    try {
      var _ =
          cluster.askHolder(entity, (node, segment) -> node.endUnit(segment, entity, id, commit));
    } catch (NoSuchChildException absent) {
      UnitLog.LOG.debugf(absent, "entity '%s' has no record that a unit could hold", entity);
    } catch (RuntimeException failed) {
      failures.put(entity, String.valueOf(failed.getMessage()));
    }
  }
}
