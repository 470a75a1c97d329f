package io.supervised.cdi.hazard;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 8732 and 8735. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface WorkflowLog {

  WorkflowLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), WorkflowLog.class, "io.supervised.cdi");

  @Message(
      id = 8732,
      value =
          "%s catches the error that suspends a workflow, and then %s (line %d), although nothing has failed."
              + " Catch WorkflowFailure or Exception instead of Throwable or Error, and put each effect into a step")
  String caughtWait(String place, String action, int line);

  @Message(id = Message.NONE, value = "calls %s() outside a step")
  String callsOutsideStep(String method);

  @Message(id = Message.NONE, value = "repeats the operation without end")
  String repeatsForEver();

  @Message(
      id = 8735,
      value =
          "%s takes steps of a workflow in a loop over a set or map whose order differs between nodes (line %d), as that of"
              + " Set.of and Set.copyOf does. A replay after a restart would not fit its run. Loop over a list or a sorted copy,"
              + " as in set.stream().sorted().toList()")
  String shuffledLoop(String place, int line);
}
