package io.supervised.engine.node;

import java.util.List;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Keeps the console output of a node's shutdown. At SIGTERM, {@code java.util.logging} removes all handlers in a shutdown hook of its own,
 * while the node is still handing off its children. Other logging back ends are not affected.
 */
public final class ShutdownConsole {

  private final Logger root = Logger.getLogger("");
  private final Logger own = Logger.getLogger("io.supervised");

  /** Unlike other handlers, these still work once they are closed. */
  private final List<Handler> consoles = Stream.of(root.getHandlers())
      .filter(handler -> handler instanceof ConsoleHandler && own.getUseParentHandlers())
      .toList();

  private final boolean wanted = own.isLoggable(Level.INFO);

  /** Attaches the consoles of the node's start to this library's category, if no handler is left. */
  public void restore() {
    if (wanted && root.getHandlers().length == 0 && own.getHandlers().length == 0) {
      consoles.forEach(own::addHandler);
    }
  }
}
