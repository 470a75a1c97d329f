package io.supervised.engine.child.bean;

import java.time.Instant;
import java.util.Optional;

/** The due times of a schedule. */
@FunctionalInterface
public interface TickSchedule {

  /** Returns the first due time after the given one; empty if there is none. */
  Optional<Instant> next(Instant after);
}
