package io.supervised.engine.cluster;

import io.supervised.StartupException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;

/** Ids 2750 to 2799. */
@MessageBundle(projectCode = "SUPV", length = 5)
interface InfinispanJarMessages {

  InfinispanJarMessages MESSAGES =
      Messages.getBundle(MethodHandles.lookup(), InfinispanJarMessages.class);

  @Message(
      id = 2750,
      value = "The Infinispan jars have incompatible versions: %s. Use %s for all of them: import"
          + " io.supervised:supervised-bom before other BOMs, such as that of Quarkus")
  StartupException mismatched(String jars, String version);
}
