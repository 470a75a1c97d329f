package io.supervised.engine.codec;

import org.jspecify.annotations.Nullable;

/** Recognizes no child references. */
public enum NoReferences implements References {
  INSTANCE;

  @Override
  public @Nullable Reference of(Object object) {
    return null;
  }

  @Override
  public @Nullable Object resolve(Reference reference) {
    return null;
  }
}
