package io.supervised.spi;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Keeps an operator's change from hiding or stalling the work of a library's entities. The node asks these rules instead
 * of an entity, which may be passivated or unable to start. They must not block. Thread-safe.
 *
 * @see OperatedUnder
 */
public interface OperatorRules {

  /**
   * Tells the deliveries that drive the library's work, and that no operator may discard, whichever child has them.
   *
   * @param messageType the class name of a reminder or message
   * @return false for the messages and events of the application
   */
  boolean needs(String messageType);

  /**
   * Explains why a {@linkplain #needs needed} delivery was not discarded.
   *
   * @param child the name of the child that has it
   * @param id of the delivery
   * @param receiver the name of its receiver; empty for a reminder
   * @return the message for the operator
   */
  String discardRefusal(String child, String id, String receiver);

  /**
   * Checks one change in a replacement of the state, which leaves the deliveries as they are.
   *
   * @param child the name of the entity
   * @param path of the changed value, such as {@code lines[2].price}
   * @param stuck tells whether a needed delivery of the entity is parked
   * @return the message with which the replacement is refused; empty to allow the change
   */
  Optional<String> editRefusal(String child, String path, BooleanSupplier stuck);

  /** {@return what is lost if an operator terminates such an entity} */
  String terminationWarning();

  /** {@return whether such entities only store or pass on the library's work} Lists then show them only on request. */
  default boolean isInternal() {
    return false;
  }

  /**
   * Checks the termination of entities by an operator.
   *
   * @param name that of an entity, or the beginning of the names of its type
   * @return the message with which it is refused; empty to allow it
   */
  default Optional<String> terminationRefusal(String name) {
    return Optional.empty();
  }

  /** The rules of entities that each perform one run. The node lists a run as stuck while a needed delivery of it is parked. */
  interface OfRuns extends OperatorRules {

    /** {@return the kind of the problem that the node reports while a run is stuck} */
    String problemKind();

    /**
     * Describes that problem.
     *
     * @param count of the stuck runs on this node
     * @param first the name of one
     * @return its message
     */
    String problemMessage(int count, String first);
  }
}
