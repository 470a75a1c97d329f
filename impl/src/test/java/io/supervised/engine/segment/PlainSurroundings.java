package io.supervised.engine.segment;

import io.supervised.engine.child.CallReport;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Those of a simulated segment in which time stands still, all may run everywhere and nobody listens. */
abstract class PlainSurroundings implements SegmentContext {

  @Override
  public Optional<DeclaredChild> declared(String child) {
    return Optional.empty();
  }

  @Override
  public CompletionStage<Optional<String>> difference(StoredSpec there, StoredSpec wanted) {
    throw new AssertionError("no user starts anything twice");
  }

  @Override
  public boolean suits(StoredSpec spec) {
    return true;
  }

  @Override
  public void rests(String child) {
    // it has no calls
  }

  @Override
  public CompletionStage<CallReport> calls(List<String> named, int busiest) {
    throw new AssertionError("nobody is called");
  }

  @Override
  public boolean isEnding() {
    return false;
  }

  @Override
  public SegmentEvents events() {
    return new News();
  }

  @Override
  public Backoff backoff() {
    return Backoff.DEFAULT;
  }

  @Override
  public double chance() {
    return 0;
  }

  @Override
  public Duration remembersEnded() {
    return Duration.ofDays(1);
  }

  @Override
  public void forget(List<String> children, TombstoneHorizon horizon) {
    throw new AssertionError("time stands still");
  }

  @Override
  public Instant now() {
    return Instant.EPOCH;
  }
}
