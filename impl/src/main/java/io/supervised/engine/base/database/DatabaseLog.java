package io.supervised.engine.base.database;

import io.supervised.StartupException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about the databases that the members share. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface DatabaseLog extends BasicLogger {

  DatabaseLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), DatabaseLog.class, "io.supervised.store");

  @Message(
      id = 4500,
      value = "This node can neither read nor create these tables: %s. Run the script that"
          + " 'supervised schema %s' prints, and grant the database user SELECT, INSERT, UPDATE"
          + " and DELETE on the tables.%s")
  StartupException unusableTables(String tables, String dialect, String reasons);

  @Message(
      id = 4502,
      value = "This node is refused, because it does not share a database with the cluster: %s."
          + " Correct the data source on the node that uses a copy or an outdated URL. To run a"
          + " copy as another environment, follow 'Clone an environment' in production.md")
  StartupException refused(String differences);

  @Message(
      id = Message.NONE,
      value = "a row that this node has just written through %s is not found by %s")
  String markMissing(String key, String nodes);

  @Message(
      id = 4503,
      value = "This node cannot prove that it shares a database with the cluster: %s. Check the"
          + " database, the connection pool and the user's grants, and start the node again")
  StartupException unproven(String reasons);

  @Message(id = Message.NONE, value = "this node cannot write through %s: %s")
  String markNotWritten(String key, String reason);

  @Message(id = Message.NONE, value = "node %s cannot read through %s: %s")
  String markNotRead(String node, String key, String reason);

  @Message(
      id = 4504,
      value =
          "Members use different databases: %s. Acknowledged calls can be lost, and a network partition can run"
              + " children twice. Stop the node that uses the wrong database gracefully while the others run, and correct"
              + " its data source. Keep that database, because it may have the only copy of some children")
  String notShared(String differences);

  @Message(
      id = 4505,
      value = "Members have different kinds of store: %s. Changes that the other members do not"
          + " store are lost if all nodes stop. Give all nodes the same supervised.store settings,"
          + " or complete the rolling restart that changes them")
  String mixedStores(String membersByKind);

  @Message(
      id = Message.NONE,
      value = ". The connection probably passes through PgBouncer in transaction mode: add"
          + " prepareThreshold=0 to the JDBC URL")
  String pgBouncerAdvice();

  @Message(
      id = 4511,
      value =
          "This node is refused, because a cluster named '%s' is running on its store's database, and this node finds none of its"
              + " nodes at %s. Two clusters would overwrite each other's data. To join that cluster from another machine, give all"
              + " nodes supervised.data-source or the same supervised.transport.hosts, and check the network between them. To run"
              + " beside it, set another supervised.cluster.name, under which this node starts empty")
  StartupException secondCluster(String cluster, String discovery);

  @Message(
      id = 7111,
      value =
          "These tables have no primary key: %s. A restore under running nodes causes this. Without the key, rows"
              + " can be duplicated, an outdated state can be read, and two clusters can form. Stop all nodes, and restore"
              + " the dump again. That undoes all changes since the dump, so take a backup first if you need them")
  String keysMissing(String tables);

  @Message(
      id = 7112,
      value =
          "This node is refused, because it has no supervised.store.data-source, and node '%s' keeps passivated children in the"
              + " database alone. This node would start them empty. Give it the supervised.store settings of the other nodes")
  StartupException tableRequired(String node);

  @Message(
      id = 7113,
      value =
          "This node is refused, because its database has the only copy of passivated children, and node '%s' has no"
              + " supervised.store.data-source and would start them empty. Stop that node, and give it the supervised.store"
              + " settings of this one. If it has run children, take a backup there first, because the database lacks their"
              + " changes")
  StartupException tableIgnored(String node);

  @Message(
      id = 7114,
      value =
          "This node has rejoined the cluster, and starts no child, because the other members may have moved passivated children to"
              + " the database alone. Stop it, and give it the supervised.store settings of the other nodes. Cause: %s")
  String childrenMissing(String cause);

  @Message(
      id = 7115,
      value =
          "This node is rejoining the cluster, and starts no child until it knows that it has all passivated children. Repeat the call later")
  String stillRejoining();

  @Message(
      id = 7116,
      value = "%d rows of the store could not be written to the data grid. The node retries")
  IllegalStateException rowsNotReplicated(int rows);

  @Message(
      id = 7117,
      value =
          "This node reads its store again, because the nodes that may have continued without it are gone. Repeat the call later")
  String stillReloading();

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 7118,
      value =
          "The nodes that may have continued without this node are gone, and it has failed to read their changes from the store."
              + " It continues with its own copy. Check the states that changed while it was away")
  void notReloaded(@Cause Throwable cause);

  @Message(
      id = 7119,
      value =
          "The nodes that may have continued without this node are gone, and it has not yet added their stored"
              + " changes to the data grid. It starts no child, and retries. If this lasts, restart the node once it lists"
              + " no problem of the store, because a restart can lose changes that are not stored. Cause: %s")
  String reloadIncomplete(String cause);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7121,
      value =
          "This node has compared its copy with the %d rows of its store, because the nodes that may have continued without it are gone")
  void reloaded(int rows);
}
