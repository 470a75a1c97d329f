package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(name = "status", description = "Show problems, nodes and child counts.")
final class StatusCommand extends ReportCommand {

  @Override
  int report() {
    return print(client().get(Target.of("api", "status")));
  }
}
