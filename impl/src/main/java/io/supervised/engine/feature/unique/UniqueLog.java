package io.supervised.engine.feature.unique;

import io.supervised.NotExecutedException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about unique values. {@code message-ranges.txt} lists the ids. None contains a value. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface UniqueLog extends BasicLogger {

  UniqueLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), UniqueLog.class, "io.supervised.call");

  @Message(
      id = 8270,
      value =
          "Another entity has this value of the unique field '%s', so the call is rolled back. Choose another value")
  String duplicate(String field);

  @Message(
      id = 8271,
      value =
          "The new value of the unique field '%s' could not be checked, so the call is rolled back. Repeat it. The check ended with: %s")
  NotExecutedException notChecked(String field, String why);

  @Message(
      id = 8272,
      value =
          "A unit of work has changed the unique field '%s' in another release, whose field or value this node does not know. The unit is rolled back; repeat it when the deployment has finished")
  NotExecutedException otherRelease(String field);

  @Message(
      id = 8274,
      value =
          "The unique field '%s' needs a single owner for each entity, which supervised.partition=available does not guarantee. Remove that setting")
  IllegalStateException needsSingleOwner(String field);

  @Message(
      id = 8275,
      value =
          "Duplicates of the unique field '%s': %d. For example, '%s' and '%s' have the same value. Change the value"
              + " of one of them, or delete one that you do not need")
  String duplicatesExist(String field, long count, String one, String other);
}
