package io.supervised.engine.admin;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;

/** Ids 4200 to 4249. */
@MessageBundle(projectCode = "SUPV", length = 5)
interface RepairMessages {

  RepairMessages MESSAGES = Messages.getBundle(MethodHandles.lookup(), RepairMessages.class);

  @Message(
      id = 4200,
      value =
          "The state of child '%s' was replaced by a node whose version does not list the changes. Read the state to check it")
  String changesUnknown(String child);

  @Message(
      id = 4201,
      value =
          "The request does not select the children, so nothing was done. Give exactly one of the parameters child, bean and all=true")
  IllegalArgumentException noSelection();
}
