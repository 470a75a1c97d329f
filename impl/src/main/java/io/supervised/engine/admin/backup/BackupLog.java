package io.supervised.engine.admin.backup;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about backup and restore. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface BackupLog extends BasicLogger {

  BackupLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), BackupLog.class, "io.supervised.backup");

  @Message(
      id = 1450,
      value =
          "The file is not a backup. Specify a file that the command 'backup' wrote, and unpack or decrypt it first if necessary")
  IllegalArgumentException notABackup();

  @Message(
      id = 1451,
      value =
          "The backup is damaged or comes from a newer version: %s is unknown. Use the version that wrote it")
  IllegalArgumentException newerFormat(String what);

  @Message(id = 1452, value = "The backup is damaged in the record at byte %d. Use another copy")
  IllegalArgumentException damaged(long offset);

  @Message(
      id = 1453,
      value =
          "The backup is incomplete: it ends in the record at byte %d. Use another copy, or take a new backup")
  IllegalArgumentException truncated(long offset);

  @Message(
      id = 1454,
      value =
          "This node has no quorum or has just rejoined, so its data may be outdated. Try again, or ask another node")
  NotExecutedException noQuorum();

  @Message(
      id = 1455,
      value =
          "A newer version wrote the entry of child '%s'. Take the backup on a node of that version")
  IllegalStateException unreadableEntry(String child);

  @Message(
      id = 1456,
      value = "The entry of child '%s' did not settle after a move. Take the backup again")
  IllegalStateException unsettled(String child);

  @Message(
      id = 1457,
      value =
          "Child '%s' is busy or cannot save its state, so the backup has its last replicated state. See 'explain'")
  String childNotSaved(String child);

  @Message(
      id = 1458,
      value =
          "Node '%s' did not answer, so the backup has the last replicated states of its HANDOFF and EVERY children")
  String nodeNotSaved(String node);

  @Message(
      id = 1460,
      value =
          "A restore is running or was interrupted, so children are paused or missing. If it was interrupted, run 'restore' again with the same file and options")
  String incompleteRestore();

  @Message(
      id = 1462,
      value =
          "The cluster is not empty: it has child '%s'. Restore into an empty cluster, or use --replace to overwrite the children that the backup contains")
  NotExecutedException notEmpty(String child);

  @Message(id = 1493, value = "Nothing was restored, because a bean seems to have been renamed. %s")
  NotExecutedException renamedBeans(String findings);

  @Message(
      id = Message.NONE,
      value =
          "The backup has states of the bean '%1$s', which no node has, and none of the similar %2$s. If the bean was renamed, deploy"
              + " that class with @FormerNames(\"%1$s\"). If it was removed on purpose, add @Removed(beans = \"%1$s\") instead.")
  String renamedBean(String lacking, String type);

  @Message(
      id = 1463,
      value =
          "A backup was already restored into this cluster at %s. Use --replace to overwrite its children and lose their changes since then")
  NotExecutedException alreadyRestored(Instant time);

  @Message(
      id = 1464,
      value =
          "Child '%s' needs %d bytes, but supervised.call.max-bytes is %d. Raise it on all nodes")
  NotExecutedException tooLarge(String child, long bytes, int limit);

  @Message(id = 1465, value = "This node is already restoring a backup. Wait until it has finished")
  NotExecutedException busy();

  @Message(
      id = 1466,
      value = "The restore was interrupted: %s. Run the same command again to complete it")
  OutcomeUnknownException interrupted(String reason);

  @Message(
      id = 1467,
      value =
          "Child '%s' was not restored, because the application created or moved it during the restore. Use --replace to overwrite it")
  String conflict(String child);

  @Message(
      id = 1468,
      value =
          "Child '%s' was not restored, because this cluster has no node of that name with its bean")
  String noSuchNode(String child);

  @Message(
      id = 1469,
      value =
          "The cluster has no room for the placement constraint '%s'. Restore into an empty cluster")
  NotExecutedException tooManyGroups(String constraint);

  @Message(
      id = 1470,
      value =
          "The node could not buffer the backup in %s: %s. Check the connection, and that java.io.tmpdir is writable and has room for the file")
  NotExecutedException notSpooled(String directory, String reason);

  @Message(
      id = 1471,
      value =
          "Node '%s' did not answer. Check its connections, and repeat the restore. Before you restart or stop that"
              + " node, see 'Restart a node safely' in cluster.md")
  NotExecutedException nodeCannotRestore(String node);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 1472,
      value = "Restored %d children from the backup of cluster '%s' taken at %s; %d were skipped")
  void restored(long children, String cluster, Instant taken, long skipped);

  @Message(
      id = 1473,
      value =
          "The record at byte %d of the backup has %d bytes, but supervised.call.max-bytes is %d. Raise it on all nodes")
  NotExecutedException recordTooLarge(long offset, int bytes, int limit);

  @Message(
      id = 1480,
      value =
          "The backup has warnings, so '%s' was left unchanged, and the backup is in '%s'. Remove their cause and take a new backup, or rename that file if you accept them")
  String keptAside(Path file, Path aside);

  @Message(
      id = 1481,
      value =
          "The connection to the node was lost during the restore: %s. If the node still runs, the restore may continue; its log reports the end. Otherwise run the same command again, against any node")
  String connectionLost(String reason);

  @Message(
      id = 1482,
      value =
          "The file is compressed with gzip. Unpack it first, or pipe it from zcat and specify /dev/stdin")
  IllegalArgumentException compressed();

  @Message(
      id = 1483,
      value =
          "The backup does not include the application's own rows, which the beans %s commit with their @TransactionalState. Use the backup of the database instead, such as pg_dump, which has both as of one moment")
  String rowsNotSaved(List<String> beans);

  @Message(
      id = 1484,
      value =
          "The backup did not include the application's own rows, so they may now disagree with the @TransactionalState of the beans %s. Restore a backup of the database instead, such as one of pg_dump, which has both as of one moment")
  String rowsNotRestored(List<String> beans);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 1486, value = "The restore waits for %s")
  void waitsFor(String what);

  @Message(
      id = 1487,
      value =
          "The cluster has not paused within %s, because the restore still waits for %s. End that work, and repeat"
              + " the restore. Before you restart that node instead, see 'Restart a node safely' in cluster.md")
  NotExecutedException pauseTimedOut(String limit, String what);

  @Message(
      id = 1489,
      value =
          "A restore ran during the backup, so children may be missing or of different moments. Take a new backup")
  String restoredMeanwhile();

  @Message(
      id = 1490,
      value =
          "No backup was taken, because the cluster is new and empty, whereas '%s' has %d children. Restore that file first, or rename it if you do not need it")
  String awaitsRestore(Path file, long children);

  @Message(
      id = 1491,
      value =
          "Nothing was restored, because the restore of %s is incomplete, and used --replace or another file. Repeat that command, or use --replace")
  NotExecutedException otherRestoreIncomplete(Instant time);

  @Message(
      id = 1492,
      value = "Check the restored children, because the backup was taken with this warning: %s")
  String takenWithWarning(String warning);

  @Message(
      id = 7200,
      value =
          "The backup is incomplete, because its node failed: %s. Remove the cause, and take a new backup")
  IllegalArgumentException aborted(String reason);

  @Message(id = 7201, value = "No backup was taken, because not all children can be read: %s")
  NotExecutedException unreadable(String reason);

  @Message(
      id = 7202,
      value =
          "The store has lost the state of child '%s', so the backup lacks it. Put its row back, or terminate the"
              + " child to give up its state")
  String stateLost(String child);

  @Message(
      id = 7203,
      value =
          "Child '%s' was not restored, because the backup lacks the state that it had. Let it start empty, or"
              + " restore an earlier backup, which also sets back all other children in it")
  String savedWithoutState(String child);

  @Message(
      id = 7204,
      value =
          "No backup was taken, because the members kept changing, or node '%s' did not answer. Try again when the cluster is stable")
  NotExecutedException membersChanged(String node);

  @Message(
      id = 7205,
      value =
          "No backup was taken, because the members did not all answer within a second in %d attempts. Try again under less load")
  NotExecutedException noPause(int attempts);

  @Message(
      id = 7206,
      value =
          "No backup was taken, because the writes of node '%s' meanwhile exceeded an eighth of its heap. Try again under less load")
  NotExecutedException tooManyWrites(String node);

  @Message(
      id = 7207,
      value =
          "No backup was taken, because the node could not buffer it in %s: %s. Check that java.io.tmpdir is writable and has room for the backup")
  NotExecutedException imageNotBuffered(String directory, String reason);

  @Message(
      id = 7209,
      value =
          "The backup lacks requests of JTA transactions. Repeat it when they are handed over. %s")
  String requestsNotSaved(String cause);

  @Message(
      id = 7208,
      value =
          "The number of children that the backup lacks and that remain unchanged is %d, including %s. They may not"
              + " fit the restored children. Delete those that you do not need, or restore into another, empty store")
  String newerRemain(long count, List<String> examples);
}
