package io.supervised.engine.child.mailbox;

/** The reason why a child refuses a call. A refused call did not run. */
public enum Refusal {

  /** No child of that name runs on this node at the moment. */
  NOT_HERE,

  /** The entity has not been created, and this call does not create it. */
  NO_SUCH_CHILD,
  /** The node may not run children at the moment. */
  NO_LEASE,

  /** The mailbox is full, or the node has no thread left. */
  OVERLOADED,

  /** The store cannot be written, and the node acknowledges nothing without it. */
  NO_STORE,

  /** The call belongs to a unit of work that must not wait for the one that holds the entity. */
  CONFLICT,
  /** The deadline of the call has passed. */
  EXPIRED
}
