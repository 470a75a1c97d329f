package io.supervised.engine.jdbc.index;

import io.supervised.NotExecutedException;
import io.supervised.StateUnavailableException;
import io.supervised.engine.base.failure.FailureReason;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/** Messages about queries of entities. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface QueryLog extends BasicLogger {
  QueryLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), QueryLog.class, "io.supervised.child");

  @Message(
      id = 7700,
      value =
          "Entity type '%s' has no indexed field '%s'. Use one of %s, or add @Indexed to the field")
  IllegalArgumentException unknownField(String type, String field, List<String> choices);

  @Message(
      id = 7701,
      value = "The indexed field '%s' cannot be compared with %s. Pass a value of the type %s")
  IllegalArgumentException wrongValue(String field, String value, String type);

  @Message(id = 7702, value = "%s does not apply to the indexed field '%s' of the type %s. Use %s")
  IllegalArgumentException wrongOperation(
      String operation, String field, String type, String choices);

  @Message(id = 7703, value = "The %s of a query is %d. Make it at least %d and at most %d")
  IllegalArgumentException outOfRange(String what, int value, int least, int most);

  @Message(
      id = 7704,
      value =
          "The cursor is damaged, is of another entity type or order, or a release has changed that order. Pass QueryPage.next() of the previous page, or null to begin again")
  IllegalArgumentException invalidCursorUnmarked();

  default IllegalArgumentException invalidCursor() {
    return FailureReason.INVALID_CURSOR.attachTo(invalidCursorUnmarked());
  }

  @Message(id = 7706, value = "The query is already ordered by '%s'. Order it by one field only")
  IllegalArgumentException alreadyOrdered(String field);

  @Message(
      id = 7707,
      value =
          "The bound or prefix for the indexed field '%s' is longer than %d bytes, beyond which values are not ordered. Shorten it")
  IllegalArgumentException boundTooLong(String field, int limit);

  @Message(
      id = 7710,
      value =
          "The query of the entities '%s' has not reached all of their data, because a node is stopping or has not answered within %s. Repeat it when the cluster is stable")
  NotExecutedException incomplete(String prefix, String deadline, @Cause @Nullable Throwable cause);

  @Message(
      id = 7711,
      value =
          "Cannot read the indexed fields of '%s': %s. Complete the deployment of the release, or repair the state."
              + " Delete the entity only if its state may be lost")
  StateUnavailableException unreadable(String child, String reason);

  @Message(
      id = 7720,
      value =
          "An index of the entities '%s' is being built, and has %d of %d states. Repeat the query later")
  StateUnavailableException indexIncomplete(String prefix, long indexed, long total);

  @Message(
      id = 7713,
      value = "Cannot query table supervised_index: %s. Check the database, and repeat the query")
  StateUnavailableException indexUnavailable(String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7714,
      value =
          "Cannot create the index supervised_entry_states: %s. Each query of entities reads the whole table until it exists. Create it with the statement that 'supervised schema postgresql --queries' prints")
  void statesNotIndexed(String reason);

  @Message(
      id = 7715,
      value =
          "The condition '%s' is invalid. Write field=value, field<value, field>value, field^=prefix, or !field for null")
  IllegalArgumentException invalidCondition(String condition);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7716,
      value =
          "Cannot add summaries to table supervised_index: %s. Queries of passivated entities are slower without them. Run the statements that 'supervised schema postgresql --queries' prints")
  void summariesNotInstalled(String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7717,
      value =
          "Cannot write the summaries of the entities '%s': %s. Their queries are slower until a retry succeeds. Check the grants on the tables supervised_entry and supervised_index")
  void summariesNotWritten(String prefix, String reason);

  @Message(
      id = 7721,
      value =
          "The index of the entities '%s' is being compared with their states, after the start of the node or a disagreement. Repeat the query later")
  StateUnavailableException indexUnchecked(String prefix);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7722,
      value =
          "Table supervised_index disagreed with %d states, which this node has indexed again (%d since its start). Check whether a table was edited, or the result of a @Migration has changed")
  void statesIndexedAgain(int states, long total);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7723,
      value =
          "The tables supervised_entry and supervised_index are of different times, as after the restore of one. The nodes build all indexes again. Repeat the queries that fail meanwhile")
  void tablesDisagree();

  @Message(
      id = 7725,
      value =
          "The indexed field '%s' has more than %d values in the matching entities, which is the limit of countBy. Add a condition, or read the values in pages")
  IllegalStateException tooManyGroups(String field, int limit);

  @Message(
      id = 7726,
      value =
          "Cannot add up the indexed field '%s', because it is %s in entity '%s'. Exclude that value with a condition")
  ArithmeticException notFinite(String field, Object value, String id);

  @Message(
      id = 7739,
      value =
          "Cannot add up the indexed field '%s', because its value in entity '%s' has the scale %d, and the"
              + " limit is %d in either direction. Correct that value, or exclude it with a condition")
  ArithmeticException scaleTooLarge(String field, String id, int scale, int limit);
}
