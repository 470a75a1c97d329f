package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "move", description = "Move a child to a node.")
final class MoveCommand extends Subcommand {

  @Parameters(index = "0", description = "The child's name.")
  String child = "";

  @Parameters(index = "1", description = "The target node's name.")
  String node = "";

  @Override
  public Integer call() {
    return print(client().post(Target.of("api", "children", child, "move").with("node", node)));
  }
}
