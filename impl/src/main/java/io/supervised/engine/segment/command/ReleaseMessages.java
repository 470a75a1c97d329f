package io.supervised.engine.segment.command;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;

/** Ids 2150 to 2199. */
@MessageBundle(projectCode = "SUPV", length = 5)
interface ReleaseMessages {
  ReleaseMessages MESSAGES = Messages.getBundle(MethodHandles.lookup(), ReleaseMessages.class);

  @Message(
      id = 2150,
      value =
          "Cannot move child '%s': its state has version %d, and node '%s' has stateVersion %d. Choose a node with a newer release")
  IllegalArgumentException olderNode(String child, int stored, String node, int version);
}
