package io.supervised.job.core;

import java.util.Set;

/** What one turn of a {@link QueueMachine} learns from outside. */
public interface Surroundings {

  long now();

  /** The incarnations of the nodes in the cluster. */
  Set<String> members();

  /** How long an ended job is retained. */
  long retention();

  /** Sends a callback with the commit of this turn; false if it must wait. */
  boolean send(Value callback);
}
