package io.supervised.cdi.ejb;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2810 to 2814. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface EjbLog extends BasicLogger {

  EjbLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), EjbLog.class, "io.supervised.cdi");

  @Message(
      id = 2810,
      value =
          "Supervised bean %s relies on an EJB container, so it can give a wrong result. Make these edits, which the page 'Convert an EJB' explains:%s")
  String unsafe(String bean, String edits);
}
