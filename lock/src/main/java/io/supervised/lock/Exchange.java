package io.supervised.lock;

import io.supervised.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * All that one node wants of a lock or semaphore at present. It replaces what the node has asked before, so a repetition is
 * harmless. Wire format, as are the nested records.
 *
 * @param ended the holds and waiters that give up their permits and places
 * @param tries the requests that do not wait
 * @param first the waiters of the node that may be next, the oldest first
 * @param nextTicket that of the waiter after those
 * @param waiters the number of all its waiters
 * @param wantsTicket whether any of them is {@link #NEW}
 */
record Exchange(
    List<UUID> ended,
    List<Ask> tries,
    List<Ask> first,
    long nextTicket,
    int waiters,
    boolean wantsTicket) {

  /** Stands for the ticket that the {@link Reply} will bring. */
  static final long NEW = 0;

  /**
   * The request for one hold.
   *
   * @param permits the number of holders that it tolerates, including itself
   * @param owner the child or thread, for operators
   * @param ticket orders the waiters of all nodes
   */
  record Ask(UUID id, int permits, String owner, long ticket) {

    /** How many waiters of a node the child keeps if this is the first, so that a release rarely has to wait for that node. */
    int waitersKept() {
      return Math.clamp(permits, 4, 64);
    }
  }

  /**
   * What a lock or semaphore has of one node.
   *
   * @param fences of its holds
   * @param waiting whether it has one of its waiters
   * @param nodes all that hold or wait
   */
  record Standing(Map<UUID, Long> fences, boolean waiting, List<ClusterNode> nodes) {}

  /**
   * The answer to an exchange.
   *
   * @param ticket for the new waiters
   * @param otherWaiters the number of waiters on other nodes
   */
  record Reply(Standing standing, long ticket, int otherWaiters) {}
}
