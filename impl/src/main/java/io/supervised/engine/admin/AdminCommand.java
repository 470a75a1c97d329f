package io.supervised.engine.admin;

import io.supervised.engine.admin.cli.CommandRunner;
import java.io.Console;

/** The main class of the command line. Scripts refer to it by name. */
public final class AdminCommand {

  private AdminCommand() {}

  /** Runs a command, and exits with one of the {@link io.supervised.engine.admin.cli.ExitCodes}. */
  public static void main(String[] arguments) {
    System.exit(CommandRunner.run(isTerminal(), System.out, System.err, arguments));
  }

  /** Whether the command prints to a terminal rather than to a file or a pipe. */
  @SuppressWarnings("SystemConsoleNull") // it is null again from JDK 25
  private static boolean isTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }
}
