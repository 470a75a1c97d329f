package io.supervised.engine.call.location;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.core.member.NodeId;
import java.util.Optional;
import java.util.function.Predicate;

/** A cluster of one release, whose children neither start on demand nor fail to start. */
public interface PlainLocations extends ChildLocations {

  @Override
  default boolean confirmAbsence(String child) {
    return true;
  }

  @Override
  default boolean startsOnDemand(String child, Predicate<Class<?>> called, boolean inUnit) {
    return false;
  }

  @Override
  default Optional<Class<?>> passivatedType(String child) {
    return Optional.empty();
  }

  @Override
  default Optional<StartFailure> startFailure(String child) {
    return Optional.empty();
  }

  @Override
  default Caller callerOf(NodeId node) {
    return new Caller(new ClusterNode(nameOf(node), node.incarnation()), Optional.empty());
  }

  @Override
  default boolean mayBeUnstarted(String child) {
    return false;
  }

  @Override
  default FormatGate formats() {
    return () -> FormatGate.CURRENT;
  }
}
