package io.supervised.faults.combination.run;

import java.util.List;

/** A kind of operation, and its invariants. */
public interface Feature extends Ingredient {

  /** Performs one operation, and asserts its result. Several clients do so at once. */
  void operate(Client client);

  /** Its own beans. The run deletes their entities at its end. */
  default List<Class<?>> beans() {
    return List.of();
  }

  /** The names of its children that are no entities. The run terminates them at its end. */
  default List<String> children() {
    return List.of();
  }

  /** The limit of a state that it wants, in bytes. A plan has the highest of its features. */
  default int stateSize() {
    return 1 << 20;
  }

  /** Waits for its work that is no delivery, before the audit reads the accounts. */
  default void awaitRest(Audit audit) {}

  /** Asserts its invariants once the cluster is at rest, also in each cluster that has restored a backup. */
  default void audit(Audit audit) {}

  /**
   * Whether its invariants hold if the running cluster returns to a backup. That undoes acknowledged calls, but neither
   * rows nor the creation of an entity.
   */
  default boolean toleratesRewind() {
    return false;
  }
}
