package io.supervised.engine.call.location;

import io.supervised.Caller;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.core.member.NodeId;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The view of the cluster that calls use. Methods answer from memory and may be called by any thread. */
public interface ChildLocations {

  /** The current incarnation of this node. */
  NodeId self();

  /** The formats that all members support. */
  FormatGate formats();

  /** All members, including this node. */
  Collection<NodeId> members();

  /** The node that should currently run the child, according to this node; null if none is known. */
  @Nullable
  NodeId hostOf(String child);

  /** Whether the child definitely does not exist, which this node knows only if it is responsible for the name. */
  boolean isKnownAbsent(String child);

  /** Whether a caller may learn that a child is {@linkplain #isKnownAbsent absent}. If its termination can still be lost, this node replicates that first. */
  boolean confirmAbsence(String child);

  /**
   * Starts an absent child if its bean is started on demand. Returns whether it is starting; the call then waits for
   * it.
   *
   * @param called tests whether a bean class has the called type and method
   * @param inUnit whether the call has joined a unit of work, with which a new entity must commit
   */
  boolean startsOnDemand(String child, Predicate<Class<?>> called, boolean inUnit);

  /** Whether this node declares a child that may be absent only because its first holder lacks the bean. A call then waits for its start. */
  boolean mayBeUnstarted(String child);

  /** The class of the bean of a passivated child, if this node is responsible for the child and has the bean. */
  Optional<Class<?>> passivatedType(String child);

  /** Why the last start of the child on this node has failed, if it has. */
  Optional<StartFailure> startFailure(String child);

  /** Why the child was given up; empty if it was not, or this node is not responsible for it. */
  Optional<String> givenUpReason(String child);

  /** The child's location, for {@link #recordLocation}, if it is neither in the segment of its name nor held by this node. */
  Optional<String> remoteLocation(String child);

  /** Records the location of a child that another node has reported. */
  void recordLocation(String child, String location);

  /** Discards the recorded location of a child that was not found there. */
  void forgetLocation(String child);

  /** Whether this node has lost quorum, so that its view is unreliable. */
  boolean hasLostQuorum();

  /** The address of a member in the data grid; null if the node is not a member. */
  @Nullable
  UUID addressOf(NodeId node);

  /** The name of a member, or a fallback label for an incarnation that is not a member. */
  String nameOf(NodeId node);

  /** The identity of a node and its authentication, as presented to children. */
  Caller callerOf(NodeId node);
}
