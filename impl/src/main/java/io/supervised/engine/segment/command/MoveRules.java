package io.supervised.engine.segment.command;

import io.supervised.Constraint.OnNode;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.FitLabels;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.segment.placement.ReleaseVisit;
import io.supervised.engine.segment.placement.StateLabel;
import java.util.List;
import java.util.function.Supplier;

/** Determines which children may be moved, and to which nodes. */
public record MoveRules(
    Supplier<State> state, ChildNames names, Directory directory, PlacementOptions options) {

  /**
   * Checks a requested move against this node's view, which is not reliable without quorum.
   *
   * @throws IllegalArgumentException if the move is impossible
   */
  void check(String child, String node) {
    if (names.nodeIn(child) != null) {
      throw OperationLog.LOG.boundToNode(child);
    }
    directory.specOf(child).ifPresent(spec -> {
      checkConstraint(child, spec.constraint());
      state.get().memberNamed(node).ifPresent(target -> checkBean(child, target, spec.bean()));
    });
    List<String> neighbours = directory.near(child);
    if (!neighbours.isEmpty()) {
      throw OperationLog.LOG.boundToNearChildren(child, neighbours);
    }
    State now = state.get();
    if (now.hasQuorum()) {
      checkNode(child, node, now);
    }
  }

  private static void checkConstraint(String child, String where) {
    if (!mayMove(where)) {
      ConstraintText.read(where).flatMap(FitLabels::beanIn).ifPresent(bean -> {
        throw DeclarationLog.LOG.placedByLabels(child, bean);
      });
      String text = ConstraintText.read(where).map(BeanLabels::text).orElse(where);
      throw OperationLog.LOG.boundByConstraint(child, text);
    }
  }

  /** Whether a move may replace the constraint of a child. */
  static boolean mayMove(String constraint) {
    return constraint.equals(StoredSpec.ANYWHERE)
        || ConstraintText.read(constraint)
            .filter(where -> where instanceof OnNode || ReleaseVisit.isTemporary(where))
            .isPresent();
  }

  private void checkBean(String child, Member target, String bean) {
    if (BeanLabels.lacks(target, bean)) {
      throw OperationLog.LOG.nodeWithoutBean(child, target.name(), bean);
    }
    FitLabels.required(List.of(target), bean).ifPresent(labels -> {
      throw DeclarationLog.LOG.unfitTarget(child, target.name(), labels);
    });
    StateLabel.of(target, bean).ifPresent(release -> {
      int stored = directory.stateVersion(child);
      if (stored > release.version()) {
        throw OperationLog.LOG.olderNode(child, stored, target.name(), release.version());
      }
    });
  }

  private void checkNode(String child, String node, State now) {
    Member target = now.memberNamed(node).orElse(null);
    if (target == null) {
      List<String> members = now.members().stream().map(Member::name).toList();
      throw OperationLog.LOG.noNodeToMoveTo(child, node, members);
    } else if (!options.isEligible(target)) {
      throw OperationLog.LOG.nodeNotEligible(child, node, options.describe());
    } else if (!acceptsChildren(target)) {
      throw OperationLog.LOG.nodeDrained(child, node);
    }
  }

  /** Whether a child is about to run on a node, as far as this node knows. */
  boolean isArriving(String child, String node) {
    return state.get().memberNamed(node).filter(this::acceptsChildren).isPresent()
        && !wasForwarded(child)
        && directory
            .find(child)
            .filter(there -> switch (there.state()) {
              case MOVING, STARTING -> true;
              case ACTIVE -> !there.node().name().equals(node);
              case RESTARTING, GIVEN_UP -> false;
            })
            .isPresent();
  }

  /** The target could not read the state, and has passed the child to another release. */
  private boolean wasForwarded(String child) {
    return directory
        .specOf(child)
        .flatMap(spec -> ConstraintText.read(spec.constraint()))
        .filter(ReleaseVisit::isTemporary)
        .isPresent();
  }

  private boolean acceptsChildren(Member node) {
    return !state.get().isLeavingOrDraining(node.id());
  }
}
