package io.supervised.engine.child;

/** Decides whether this node may currently run children; checked before each piece of user code. Cheap and thread-safe. */
@FunctionalInterface
public interface RunPermit {

  boolean isValid();
}
