package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "status", description = "Show problems, nodes and child counts.")
final class StatusCommand extends ReportCommand {

  @Option(names = "--check", description = "Exit with 1 if there are problems.")
  boolean check;

  @Override
  int report() {
    String answer = client().get(Target.of("api", "status"));
    print(answer);
    return !check || hasField(answer, "healthy", "true") ? ExitCodes.OK : ExitCodes.FAILED;
  }
}
