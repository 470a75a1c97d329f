package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import java.time.Instant;

/**
 * Receives the events of segments, for the core, and of their children. Called on the thread of the segments, so an
 * implementation only passes them on.
 */
public interface SegmentEvents {

  /** The segment is open, and runs the children that should run. */
  void opened(int segment, Token token);

  /** Nothing runs or will run in the segment: it was closed on request, or its entries could not be read. */
  void closed(int segment, Token token);

  /**
   * This many children start with a segment; {@code again} if they have started before and this node has held the
   * segment since.
   */
  void childrenStarting(int segment, int children, boolean again);

  /** This many children are about to stop with a segment. */
  void childrenStopping(int segment, int children);

  /** The segment is idle, as requested, and accepts no new work for a short time. */
  void idle(AwaitIdle asked);

  /** A child has crashed, and the consequence has been decided. */
  void crashed(CrashEvent event);

  void givenUp(GivenUpEvent event);

  /**
   * A child that ran on another node before has become active.
   *
   * @param begun the time when its start began here
   * @param requested whether a user has moved it
   */
  void moved(MoveEvent event, Instant begun, boolean requested);

  /** The entry or the state of a child has been written. */
  default void written(String child) {}

  /**
   * A child has changed its state without having seen this one, which a host that started late has supplied. Called on
   * any thread.
   */
  default void stateDiscarded(String key, ChildEntry state) {}
}
