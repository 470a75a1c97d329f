package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(
    name = "problems",
    description = "List the cluster's problems; exit with 1 if there are any.")
final class ProblemsCommand extends ReportCommand {

  @Override
  int report() {
    String answer = client().get(Target.of("api", "problems"));
    print(answer);
    return follow || hasField(answer, "healthy", "true") ? ExitCodes.OK : ExitCodes.FAILED;
  }
}
