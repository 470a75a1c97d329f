package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(name = "rebalance", description = "Rebalance the cluster now.")
final class RebalanceCommand extends Subcommand {

  @Override
  public Integer call() {
    return print(client().post(Target.of("api", "rebalance")));
  }
}
