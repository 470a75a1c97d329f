package io.supervised.engine.child.entity;

/** What an activation knows about the existence of its entity, beyond the entry that has made it start. */
public enum Presence {
  PRESENT,
  /** No {@code @Creates} method has committed. */
  UNCREATED,
  /** It has deleted itself, and is expected to have delivered its last messages in a moment. */
  ENDING,
  /** It has deleted itself, and a receiver of its last messages may be waiting for it. */
  ENDED,
  /** Its expiry time has passed, and it has no work that would retain it. */
  OVERDUE,
  /** Its record has yet to be read, or its creation to be replicated. */
  UNKNOWN
}
