package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(name = "nodes", description = "Show each node's address, version, uptime and heap.")
final class NodesCommand extends ReportCommand {

  @Override
  int report() {
    return print(client().get(Target.of("api", "nodes")));
  }
}
