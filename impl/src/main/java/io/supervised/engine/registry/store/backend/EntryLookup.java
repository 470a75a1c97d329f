package io.supervised.engine.registry.store.backend;

import org.jspecify.annotations.Nullable;

/** Reads the cluster's current entry of a key. May block. */
@FunctionalInterface
public interface EntryLookup {
  byte @Nullable [] get(String key);
}
