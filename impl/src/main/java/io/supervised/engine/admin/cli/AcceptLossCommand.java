package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(
    name = "accept-loss",
    description = "Give up the state that has no replica left. This cannot be undone.")
final class AcceptLossCommand extends Subcommand {

  @Override
  public Integer call() {
    return print(client().post(Target.of("api", "accept-loss")));
  }
}
