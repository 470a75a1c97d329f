package io.supervised.cdi.definition;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2800 to 2809, and 2815 to 2819. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface DefinitionLog extends BasicLogger {

  DefinitionLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), DefinitionLog.class, "io.supervised.cdi");

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 2800, value = "The schedule of %s.%s() is switched off by '%s'")
  void scheduleOff(String bean, String method, String value);

  @Message(
      id = 2802,
      value =
          "Supervised bean %s has @%s. The container runs such methods, and their runAt schedules, outside the mailbox:"
              + " concurrently with other calls, and without failover. Remove the annotation, and use callAsync, @OneWay or @Cron")
  String asynchronous(String bean, String annotation);

  @Message(id = 2803, value = "Supervised does not run a schedule of %s, because %s() %s")
  String scheduleIgnored(String bean, String method, String reason);

  @Message(
      id = 2804,
      value =
          "The state of %s commits with its rows, as with @TransactionalState, because its persistence units use the data source of the store."
              + " If its transactions use another resource without XA, add @AcceptUnsafe(\"SUPV02804\") to its constructor")
  String transactionalStateImplied(String bean);
}
