package io.supervised.engine.child.ledger;

import java.lang.invoke.MethodHandles;
import java.util.Collection;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 4400 to 4499. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface StoredValueLog extends BasicLogger {
  StoredValueLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), StoredValueLog.class, "io.supervised.child");

  @Message(
      id = 4400,
      value =
          "A stored %s of class %s has the unknown fields %s and lacks %s, which would get default values."
              + " If a field was renamed, add @FormerNames; otherwise retain the old field for another release")
  String renamedField(
      String what, String type, Collection<String> unknown, Collection<String> missing);

  @Message(
      id = 4401,
      value =
          "A stored %s has the class %s, and %s may be a different class. If the class was moved or"
              + " renamed, add @FormerNames; otherwise deploy a release that has the stored class")
  String otherClass(String what, String stored, String local);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4402,
      value =
          "Bean class %s has read a stored message or result without the field %s, which this release"
              + " lacks. If the value is needed, restore the field")
  void unknownField(String bean, String field);

  @Message(
      id = 4403,
      value =
          "A stored result has the class %s, which no method of the bean returns. Retain the method"
              + " until its idempotency keys have expired")
  String noMethod(String type);

  @Message(
      id = 4404,
      value =
          "The stored exception of a keyed call is damaged. Read the child's state to learn the outcome")
  String damagedException();
}
