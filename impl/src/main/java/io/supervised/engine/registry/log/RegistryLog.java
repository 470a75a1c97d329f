package io.supervised.engine.registry.log;

import io.supervised.OutcomeUnknownException;
import io.supervised.StateUnavailableException;
import io.supervised.engine.base.failure.FailureReason;
import java.lang.invoke.MethodHandles;
import java.util.Set;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about the registry and its replicas. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface RegistryLog extends BasicLogger {

  RegistryLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), RegistryLog.class, "io.supervised.registry");
  RegistryLog REPLICA_LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), RegistryLog.class, "io.supervised.cluster");

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 250,
      value = "The registry entries of %d children could not be written; other nodes see stale"
          + " entries until a retry succeeds. The data grid may be recovering from a node failure")
  void notWritten(int children);

  @Message(
      id = 2400,
      value =
          "%d of %d segments have no current replica, so their children are unavailable. The replicas were on nodes"
              + " %s. Restore the connection to those nodes or the store, and do not restart one that still runs. Start those"
              + " that have ended on their own stores. Run the command accept-loss only if the data is gone for good")
  String lost(int lost, int segments, Set<String> nodes);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 2401, value = "%d segments that had no current replica are available again")
  void recovered(int segments);

  @Message(
      id = 2402,
      value =
          "Segment %d cannot be read, because no replica is confirmed to be current. Check the problem list, and retry")
  StateUnavailableException unavailable(int segment);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2403,
      value =
          "%d segments lost all replicas and were reloaded from the database (%d entries). With supervised.store.on-failure=continue, check whether the missing nodes had changes that they could not store")
  void reloaded(int segments, int entries);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2404,
      value =
          "An operator accepted the loss of segments %s. Their children may be missing, or have an empty or older"
              + " state. A backup can bring them back, but its restore also undoes the later changes of all other children"
              + " in it, so take a new backup first")
  void lossAccepted(Set<Integer> segments);

  @Message(
      id = 2405,
      value =
          "Node '%s' could not confirm the accepted loss with all members. Check that it has quorum, and repeat the command")
  OutcomeUnknownException lossNotAccepted(String node);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2406,
      value =
          "Node '%s' stops without having handed over its copies of %d segments. Check the problem list of the remaining nodes")
  void handoffIncomplete(String node, int segments);

  @Message(
      id = 7100,
      value =
          "Table supervised_entry has lost the state row of child '%s', so the child does not start."
              + " Put the row back from a dump, or terminate the child to give up its state")
  StateUnavailableException stateRowMissingUnmarked(String child);

  default StateUnavailableException stateRowMissing(String child) {
    return FailureReason.LOST_ROW.attachTo(stateRowMissingUnmarked(child));
  }

  @Message(
      id = 7103,
      value =
          "Table supervised_entry has the state of child '%s', but no entry, so the name is unavailable."
              + " Put the row back from a dump. To give up the state, delete its row as 'Deleted rows' in store.md shows")
  StateUnavailableException entryRowMissingUnmarked(String child);

  default StateUnavailableException entryRowMissing(String child) {
    return FailureReason.LOST_ROW.attachTo(entryRowMissingUnmarked(child));
  }

  @Message(
      id = 7101,
      value =
          "The thread was interrupted while it waited for a query of table supervised_entry. Repeat the request if it is still needed")
  String queryInterrupted();

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7102,
      value =
          "%d direct writes of this node were refused or not confirmed in time so far, and were repeated through the data grid."
              + " This is normal while nodes join or leave. Otherwise it slows calls: check the network and the load of the other nodes")
  void directWritesRepeated(long count);
}
