package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.core.Effect.AwaitIdle;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import java.time.Instant;

/** What becomes of segments, for the core, and of the children in them. Called on the thread of the segments, so it only hands over. */
public interface SegmentEvents {

  /** What should run in the segment is being run. */
  void opened(int segment, Token token);

  /** Nothing of the segment runs, or will: it was closed as asked, or what is known of it could not be read. */
  void closed(int segment, Token token);

  /** So many children begin with a segment; {@code again} if they did before, and this node has held it since. */
  void come(int segment, int children, boolean again);

  /** So many children are about to stop with a segment. */
  void go(int segment, int children);

  /** Nothing is at work in the segment, as was asked for, and nothing begins for a moment. */
  void idle(AwaitIdle asked);

  /** A child has crashed, and it is settled what becomes of it. */
  void crashed(CrashEvent event);

  void givenUp(GivenUpEvent event);

  /**
   * A child has become active that ran on another node before.
   *
   * @param begun when it began to start here
   * @param requested whether a user has moved it
   */
  void moved(MoveEvent event, Instant begun, boolean requested);

  /** A child has changed its state without knowing this one, which a late host has brought. Called on any thread. */
  default void stateDiscarded(String key, ChildEntry state) {}
}
