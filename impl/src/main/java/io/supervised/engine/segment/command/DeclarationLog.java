package io.supervised.engine.segment.command;

import io.supervised.engine.base.text.DurationText;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about node labels and restart limits that cannot take effect. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface DeclarationLog extends BasicLogger {

  DeclarationLog LOG = Logger.getMessageLogger(
      MethodHandles.lookup(), DeclarationLog.class, "io.supervised.segment");

  @Message(
      id = 8820,
      value = "Child '%s' waits for an eligible node with the labels %s, which its bean requires."
          + " Its state is kept. Start a node that has them in supervised.node.labels, or change"
          + " supervised.bean.%s.required-labels")
  String noNodeWithLabels(String child, String labels, String bean);

  @Message(
      id = 8821,
      value = "Child '%s' must run %s, but node '%s' does not have all of the labels %s, which its"
          + " bean requires. Add them to supervised.node.labels of that node, or start a child with"
          + " another name and constraint")
  String boundToUnfitNode(String child, String where, String node, String labels);

  @Message(
      id = 8822,
      value = "Child '%s' cannot be placed by the node labels of its bean, and may not run until it"
          + " is. The node repeats the move; remove its cause: %s")
  String notMoved(String child, String cause);

  @Message(
      id = 8824,
      value =
          "Child '%s' cannot move to node '%s', which does not have all of the labels %s that its"
              + " bean requires. Choose a node that has them")
  IllegalArgumentException unfitTarget(String child, String node, String labels);

  @Message(
      id = 8825,
      value = "Child '%s' cannot be moved, because the node labels of bean '%s' place it. Drain its"
          + " node, or change the required or preferred labels of the bean")
  IllegalArgumentException placedByLabels(String child, String bean);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 8823,
      value = "A child of bean '%s' that keeps failing to start is never given up: its limit is %d"
          + " restarts within %s, but the backoff from %s to %s spreads them over at least %s. The"
          + " same holds for a work loop that fails at once. Set the restart window to more than"
          + " %s, or lower maxRestarts")
  void unreachableLimit(
      String bean,
      int maxRestarts,
      @FormatWith(DurationText.class) Duration window,
      @FormatWith(DurationText.class) Duration backoffMin,
      @FormatWith(DurationText.class) Duration backoffMax,
      @FormatWith(DurationText.class) Duration shortest,
      @FormatWith(DurationText.class) Duration longest);
}
