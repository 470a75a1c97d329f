package io.supervised.engine.call;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;

/** Ids 2850 to 2859. */
@MessageBundle(projectCode = "SUPV", length = 5)
interface DiscoveryMessages {

  DiscoveryMessages MESSAGES = Messages.getBundle(MethodHandles.lookup(), DiscoveryMessages.class);

  @Message(
      id = 2850,
      value =
          "%s is not a supervised bean on this node, because the container did not discover it."
              + " Add META-INF/beans.xml to its archive or, in a test, list it in @SupervisedCluster(beans)")
  String undiscovered(String type);
}
