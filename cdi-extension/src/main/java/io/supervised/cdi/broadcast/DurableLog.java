package io.supervised.cdi.broadcast;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about the observers of durable events. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface DurableLog extends BasicLogger {

  DurableLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), DurableLog.class, "io.supervised.cdi");

  @Message(
      id = 7830,
      value =
          "The @Durable observer of %s in %s would not receive every event. Use @Observes @Durable without during, notifyObserver, @ClusterWide,"
              + " an EventMetadata parameter or a type variable, in a bean that is not bound to a session. An EventDelivery parameter describes the event")
  String unsuitableDurableObserver(String type, String bean);

  @Message(
      id = 7831,
      value =
          "The @Durable event %s was not stored, because fireAsync runs outside the call that would commit it."
              + " Use fire, which does not wait for any observer either")
  UnsupportedOperationException durableFiredAsync(String type);

  @Message(
      id = 7832,
      value =
          "An EventDelivery was injected while no @Durable event was being delivered. Declare it as a parameter of a @Durable observer method")
  IllegalStateException noDelivery();
}
