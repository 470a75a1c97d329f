package io.supervised.engine.admin;

import io.supervised.engine.admin.cli.CommandRunner;

/** The main class of the command line. Scripts refer to it by name. */
public final class AdminCommand {

  private AdminCommand() {}

  /** Runs a command, and exits with one of the {@link io.supervised.engine.admin.cli.ExitCodes}. */
  public static void main(String[] arguments) {
    System.exit(CommandRunner.run(Terminal.isAttached(), System.out, System.err, arguments));
  }
}
