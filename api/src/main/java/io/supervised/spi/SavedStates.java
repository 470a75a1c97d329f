package io.supervised.spi;

import java.util.List;
import java.util.Optional;

/**
 * Reads the acknowledged states of a library's children, which it neither creates nor activates. Its methods may block,
 * and throw {@link IllegalStateException} if this node has no such bean with kept fields. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface SavedStates {

  /**
   * Lists children, including the passivated ones. It can read the entries of all children.
   *
   * @param bean the class of a supervised bean whose children start on demand
   * @return the names that match {@link io.supervised.Supervised#names()}, sorted; those of ended children may be among them
   */
  List<String> childrenOf(Class<?> bean);

  /**
   * Reads kept fields, as {@link io.supervised.Entities#read(String, Class)} does those of an entity.
   *
   * @param bean the class of a supervised bean
   * @param child the name of one of its children
   * @param view a record whose components have the names and types of kept fields
   * @param <V> that record
   * @return empty if the child has no state
   * @throws io.supervised.StateUnavailableException if the state is unreachable or does not fit the bean
   */
  <V extends Record> Optional<V> read(Class<?> bean, String child, Class<V> view);
}
