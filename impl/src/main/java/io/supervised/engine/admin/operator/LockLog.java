package io.supervised.engine.admin.operator;

import io.supervised.NotExecutedException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 1410 to 1429. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface LockLog extends BasicLogger {

  LockLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), LockLog.class, "io.supervised.lock");

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 1410,
      value =
          "An operator released lock '%s', held with fence %d on node '%s'. The holder is not notified: check that it has stopped")
  void forced(String lock, long fence, String node);

  @Message(id = 1411, value = "Lock '%s' is not held. The command 'locks' lists the held locks")
  NotExecutedException notHeld(String lock);

  @Message(
      id = 1412,
      value =
          "Lock '%s' is not held with fence %d, so nothing was released. The command 'locks' shows its current holder")
  NotExecutedException otherFence(String lock, long fence);

  @Message(
      id = 1413,
      value = "This node cannot read locks. Ask a node whose application includes supervised-lock")
  IllegalStateException noLockBean();

  @Message(
      id = 1414,
      value =
          "The child of lock '%s' does not match this node's supervised-lock. Check that no other bean uses its name")
  IllegalStateException unusable(String lock, @Cause Throwable cause);
}
