package io.supervised.engine.call;

import io.supervised.StateUnavailableException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;

/** Ids 2450 to 2459. */
@MessageBundle(projectCode = "SUPV", length = 5)
interface ReplicaMessages {

  ReplicaMessages MESSAGES = Messages.getBundle(MethodHandles.lookup(), ReplicaMessages.class);

  @Message(
      id = 2450,
      value =
          "Node '%s' did not run the call, because all replicas of the child's state are missing. Bring back one of the nodes that the problem list names, or run the command accept-loss")
  StateUnavailableException noReplica(String node);
}
