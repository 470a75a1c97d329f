package io.supervised.engine.feature.unit;

import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.entity.Observation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Gives units of work access to the records of entities, wherever those are. Thread-safe. */
interface EntityRecords {

  /** Blocks, and throws as a lookup does. Empty while the entity cannot start, or its name belongs to another bean. */
  Optional<Observation> observe(
      String entity, boolean withState, Duration limit, Predicate<String> isItsBean);

  /** Calls the entity in the unit of the running task. */
  RecordMethods methodsOf(String entity);

  /** Whether the entity waits for the running task, and so may have changes that only its instance knows. */
  boolean isCaller(String entity);
}
