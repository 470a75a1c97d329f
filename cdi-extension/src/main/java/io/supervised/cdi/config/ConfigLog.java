package io.supervised.cdi.config;

import io.supervised.engine.base.text.DurationText;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 300 to 329, and 1200 to 1299. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface ConfigLog extends BasicLogger {

  ConfigLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), ConfigLog.class, "io.supervised.config");

  @Message(id = 300, value = "%s = '%s' is not valid: expected %s")
  String invalid(String key, String value, String expected);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 301,
      value = "The key '%s' is unknown and has no effect. Remove it, or correct it%s")
  void unknown(String key, String suggestion);

  @Message(id = Message.NONE, value = "; the most similar key is '%s'")
  String similar(String key);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 302,
      value = "No MicroProfile Config implementation was found, so only system properties and"
          + " environment variables are read. Add one, such as smallrye-config, to read the"
          + " application's configuration")
  void noMicroProfileConfig();

  @Message(
      id = 303,
      value = "%s is encoded in %s, so its 'supervised.' keys are not recognized. Save it in UTF-8"
          + " without a byte-order mark")
  String notReadable(String source, String encoding);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 304,
      value = "The key '%s' is empty, so its default applies. Set a value, or remove the key")
  void empty(String key);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 307,
      value =
          "The value of '%s' is in quotes, which count as part of it. Remove them, unless they are meant")
  void quoted(String key);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 305,
      value = "The key '%s' has no effect without '%s': a single-machine cluster uses 127.0.0.1")
  void withoutHosts(String key, String hosts);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 306,
      value = "Cannot resolve the hosts %s, one of which may be this machine. The node retries for"
          + " up to %s. Check the host names if it does not start")
  void unknownHosts(List<String> hosts, @FormatWith(DurationText.class) Duration patience);

  @Message(
      id = 308,
      value = "The key '%s' in %s is unknown, and resembles '%s'. Correct it, or remove it")
  String misspelled(String key, String source, String known);

  @Message(
      id = 309,
      value =
          "The key '%s' is empty, so the node could start without its data, its cluster or its credentials."
              + " Set a value, or remove the key%s")
  String emptySelection(String key, String alternative);

  @Message(id = Message.NONE, value = ". To leave it unset, write 'off', as in ${NAME:off}")
  String orOff();

  @Message(
      id = 310,
      value =
          "No store is configured, and the disk of a Kubernetes pod ends with it. Set supervised.data-source to a database,"
              + " supervised.store.path to a persistent volume, or supervised.store.type=memory to lose all data with the last node")
  String storeNotChosen();

  @Message(
      id = 311,
      value =
          "No discovery is configured, so each Kubernetes pod would run every child by itself. Set supervised.data-source,"
              + " supervised.transport.dns or supervised.transport.hosts. If no second pod ever runs, not even during an update, set"
              + " supervised.transport.bind-address=127.0.0.1")
  String discoveryNotChosen();
}
