package io.supervised.engine.call;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;

/** Ids 2700 to 2749. */
@MessageBundle(projectCode = "SUPV", length = 5)
interface BlockingMessages {

  BlockingMessages MESSAGES = Messages.getBundle(MethodHandles.lookup(), BlockingMessages.class);

  @Message(
      id = 2700,
      value =
          "%s() was not run, because it would block the event loop '%s'. Annotate the caller with @Blocking or"
              + " @RunOnVirtualThread, or use a method that returns a CompletionStage, such as Child.callAsync")
  IllegalStateException onEventLoop(String method, String thread);
}
