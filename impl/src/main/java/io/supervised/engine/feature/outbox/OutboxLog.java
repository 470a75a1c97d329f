package io.supervised.engine.feature.outbox;

import io.supervised.NotExecutedException;
import io.supervised.OverloadedException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about work that is submitted in JTA transactions. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface OutboxLog extends BasicLogger {

  OutboxLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), OutboxLog.class, "io.supervised.outbox");

  @Message(
      id = 8300,
      value =
          "The request for '%s' cannot commit with the JTA transaction of this thread, because the store is not in a database. Name the JTA data source of your rows, as your persistence unit does, in supervised.store.data-source or supervised.data-source. To make the request at once, whatever becomes of the transaction, call outsideTransaction() on the queue or the run")
  IllegalStateException noDatabase(String subject);

  @Message(
      id = 8301,
      value =
          "The request for '%s' cannot commit with the JTA transaction of this thread, because the data source of the store does not join it. Name a JTA data source in supervised.store.data-source or supervised.data-source. To make the request at once, whatever becomes of the transaction, call outsideTransaction() on the queue or the run")
  IllegalStateException notEnlisted(String subject);

  @Message(
      id = 8302,
      value =
          "The request for '%s' was not written to supervised_outbox, so the JTA transaction is marked for rollback. If the database is available, check that the transaction's other rows are in the data source of the store, and that the user may insert into that table. The database reports: %s")
  IllegalStateException notWritten(String subject, String reason, @Cause Throwable cause);

  @Message(
      id = 8303,
      value =
          "Jobs and workflows cannot join JTA transactions, because the table supervised_outbox is not usable. If it is missing, create it with the script of 'supervised schema postgresql --outbox' for your kind of database, and grant SELECT, INSERT and DELETE on it. The database reports: %s")
  String noTable(String reason);

  @Message(
      id = 8304,
      value =
          "The request for '%s' is refused, because the JTA transaction of this thread is completing or was rolled back, as after its timeout. To make a request from an observer of a failed transaction, call outsideTransaction() on the queue or the run")
  IllegalStateException transactionEnded(String subject);

  @Message(
      id = 8305,
      value =
          "A job or a workflow cannot be requested in both a unit of work and a JTA transaction that commit separately. Make the request after the unit has returned, so that it commits with the transaction. To let it commit with the unit, call outsideTransaction() on the queue or the run")
  IllegalStateException unitInTransaction();

  @Message(
      id = 8306,
      value =
          "Committed requests for jobs or workflows cannot be handed over from supervised_outbox, and the nodes keep trying. Remove the cause. To give requests up, delete the rows of their subject. The first failure: %s")
  String stalled(String cause);

  @Message(
      id = 8307,
      value =
          "A committed transaction may have a request for '%s' that is not handed over yet, so this operation has not run. Repeat it, and check the problem list if this recurs. The handoff has ended with: %s")
  NotExecutedException notHandedOver(String subject, String reason);

  @Message(
      id = 8308,
      value =
          "This node already hands over the requests for %d jobs or runs, so further ones wait in supervised_outbox. Submit more slowly, or add nodes")
  OverloadedException overloaded(int subjects);

  @Message(id = 8309, value = "This node stops, and leaves the handoff to the others")
  NotExecutedException stopped();

  @Message(
      id = 8310,
      value =
          "This node lacks the library '%s', for which a transaction has committed a request. Deploy that library on all nodes")
  IllegalStateException noReceiver(String name);

  @Message(
      id = 8311,
      value =
          "A row of supervised_outbox has the format %d, which this release cannot read. Complete the upgrade")
  IllegalStateException laterFormat(int format);
}
