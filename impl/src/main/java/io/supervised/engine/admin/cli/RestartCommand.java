package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "restart", description = "Restart a child.")
final class RestartCommand extends Subcommand {

  @Parameters(index = "0", description = "The child's name.")
  String child = "";

  @Override
  public Integer call() {
    return print(client().post(Target.of("api", "children", child, "restart")));
  }
}
