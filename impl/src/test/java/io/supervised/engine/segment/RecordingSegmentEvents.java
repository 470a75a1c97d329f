package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Records the lifecycle events of children. */
final class RecordingSegmentEvents implements SegmentEvents {

  final List<CrashEvent> crashes = new ArrayList<>();
  final List<GivenUpEvent> givenUp = new ArrayList<>();
  final List<MoveEvent> moves = new ArrayList<>();

  @Override
  public void opened(int segment, Token token) {
    throw new AssertionError("a segment tells its host");
  }

  @Override
  public void closed(int segment, Token token) {
    throw new AssertionError("a segment tells its host");
  }

  @Override
  public void childrenStarting(int segment, int children, boolean again) {
    throw new AssertionError("a segment tells its host");
  }

  @Override
  public void childrenStopping(int segment, int children) {
    throw new AssertionError("a segment tells its host");
  }

  @Override
  public void idle(AwaitIdle asked) {
    throw new AssertionError("a segment tells its host");
  }

  @Override
  public void crashed(CrashEvent event) {
    crashes.add(event);
  }

  @Override
  public void givenUp(GivenUpEvent event) {
    givenUp.add(event);
  }

  @Override
  public void moved(MoveEvent event, Instant begun, boolean requested) {
    moves.add(event);
  }
}
