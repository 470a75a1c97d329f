package io.supervised.cdi.transaction;

import io.supervised.IdempotencyConflictException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 7040 to 7059. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface TransactionLog extends BasicLogger {

  TransactionLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), TransactionLog.class, "io.supervised.cdi");

  @Message(
      id = 7040,
      value =
          "A method of %s returned with an open transaction, which was rolled back. Commit or roll"
              + " back each UserTransaction in the method that begins it")
  IllegalStateException leftOpen(String bean);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 7041,
      value = "Cannot roll back the transaction that a method of %s left open; later calls on this"
          + " thread may join it. Check the cause")
  void notRolledBack(String bean, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 7043,
      value =
          "A dependent stage, condition or subscriber left a transaction open on the thread %s, so the node rolls it back."
              + " Commit or roll back each UserTransaction in the method that begins it")
  void leftOpenByCallback(String thread);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7042,
      value =
          "%s have @TransactionalState, but the store uses the data source '%s', and the persistence"
              + " units use %s. Unless these are the same pool, a transaction that uses both fails to commit."
              + " Set supervised.data-source or supervised.store.data-source to the data source of your rows")
  void separateStore(List<String> beans, String store, List<String> units);

  @Message(
      id = 7044,
      value =
          "The node has interrupted this work or ended its attempt, so its transaction or unit of work is rolled back. Let"
              + " the exception pass, and let the work end")
  CancellationException commitRefused();

  @Message(
      id = 7045,
      value =
          "%s.%s() has returned, but its transaction is marked for rollback, so the attempt fails. Look for a caught exception of JPA or of a"
              + " @Transactional bean, a call of setRollbackOnly(), or a timeout of the transaction. Let such an exception pass, or give the"
              + " bean that may fail TxType.REQUIRES_NEW")
  IllegalStateException markedForRollback(String bean, String method);

  @Message(
      id = 7049,
      value =
          "%s has seen this idempotency key with another method or other arguments; %s() did not run. Use a new key for each request")
  IdempotencyConflictException keyConflict(String bean, String method);
}
