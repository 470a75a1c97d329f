package io.supervised.engine.admin;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;

/** Ids 1500 to 1509. */
@MessageBundle(projectCode = "SUPV", length = 5)
interface MaintenanceMessages {

  MaintenanceMessages MESSAGES =
      Messages.getBundle(MethodHandles.lookup(), MaintenanceMessages.class);

  @Message(id = 1500, value = "The parameter '%s' is '%s', but must be %s")
  IllegalArgumentException invalidParameter(String name, String value, String expected);
}
