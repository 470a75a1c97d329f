package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(name = "plan", description = "Show the moves that rebalancing would make.")
final class PlanCommand extends ReportCommand {

  @Override
  int report() {
    return print(client().get(Target.of("api", "plan")));
  }
}
