package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "terminate", description = "Stop a child permanently and delete its state.")
final class TerminateCommand extends Subcommand {

  @Parameters(index = "0", description = "The child's name.")
  String child = "";

  @Override
  public Integer call() {
    return print(client().post(Target.of("api", "children", child, "terminate")));
  }
}
