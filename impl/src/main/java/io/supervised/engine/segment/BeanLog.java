package io.supervised.engine.segment;

import java.lang.invoke.MethodHandles;
import java.util.Collection;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 70 to 79. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface BeanLog extends BasicLogger {

  BeanLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), BeanLog.class, "io.supervised");

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 70,
      value = "Nodes %s have different supervised beans from node '%s': only there %s, only here"
          + " %s. Children run only on nodes that have their bean")
  void otherBeans(
      Collection<String> nodes, String self, Collection<String> there, Collection<String> here);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 71,
      value = "Nodes %s of cluster '%s' have no supervised bean in common with node '%s': they have"
          + " %s, this node has %s. They probably belong to another application; set a different"
          + " supervised.cluster.name for each application")
  void otherApplication(
      Collection<String> nodes,
      String cluster,
      String self,
      Collection<String> there,
      Collection<String> here);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 72,
      value = "No member has the bean '%s', so child '%s' and the bean's other children do not run,"
          + " and calls to them wait. Start a node with that bean, or terminate them")
  void noMemberWithBean(String bean, String child);

  @Message(
      id = 73,
      value = "Child '%s' cannot be moved to node '%s', which has no bean '%s'. Choose a node with"
          + " that bean")
  IllegalArgumentException nodeWithoutBean(String child, String node, String bean);
}
