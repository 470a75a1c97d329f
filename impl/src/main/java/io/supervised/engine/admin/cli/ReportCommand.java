package io.supervised.engine.admin.cli;

import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/** The base of commands that only read, and can therefore repeat. */
abstract class ReportCommand extends Subcommand {

  @Option(names = "--follow", description = "Repeat every second.")
  boolean follow;

  /** Prints the report once, and returns the exit code. */
  abstract int report();

  boolean repeats() {
    return follow;
  }

  @Override
  public final Integer call() throws InterruptedException {
    int exitCode = report();
    while (repeats() && exitCode == ExitCodes.OK && !root().out.checkError()) {
      TimeUnit.SECONDS.sleep(1);
      exitCode = report();
    }
    return exitCode;
  }
}
