package io.supervised.engine.node.health;

import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.log.EngineLog;

/**
 * Chooses what a message advises for absent nodes. Starting a node that has ended loses nothing, but restarting one that still runs drops
 * its memory, which may have the only copy of acknowledged changes.
 */
public final class RestartAdvice {

  private RestartAdvice() {}

  /**
   * The advice for nodes that are not members.
   *
   * @param like a member with their kind of store
   * @param haveDied whether all of them are known to have died
   */
  public static String forAbsent(Member like, boolean haveDied) {
    String start = StoreKindCheck.usesDirectory(like)
        ? EngineLog.LOG.startEndedNodeOnItsDirectory()
        : EngineLog.LOG.startEndedNode();
    return haveDied ? start : EngineLog.LOG.reconnectSilentNode(start);
  }

  /**
   * The advice for evicted nodes that have changes that the members lack.
   *
   * @param like a member with their kind of store
   */
  public static String forAwaited(Member like) {
    if (StoreKindCheck.usesDirectory(like)) {
      return EngineLog.LOG.startEvictedNodesOnTheirDirectories();
    }
    return StoreKindCheck.usesDatabase(like)
        ? EngineLog.LOG.restartEvictedNodesIfStored()
        : EngineLog.LOG.keepEvictedNodes();
  }
}
