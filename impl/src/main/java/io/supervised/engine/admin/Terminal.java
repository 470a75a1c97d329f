package io.supervised.engine.admin;

import java.io.Console;

/** Detects whether a command prints to a terminal rather than to a file or a pipe. */
final class Terminal {

  private Terminal() {}

  @SuppressWarnings("SystemConsoleNull") // from JDK 22, a console need not be a terminal
  static boolean isAttached() {
    Console console = System.console();
    if (console == null) {
      return false;
    }
    try {
      return (boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException before) {
      return true;
    }
  }
}
