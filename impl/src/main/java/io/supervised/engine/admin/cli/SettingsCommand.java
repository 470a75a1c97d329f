package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(name = "settings", description = "Show the node's configuration, without secrets.")
final class SettingsCommand extends ReportCommand {

  @Override
  int report() {
    return print(client().get(Target.of("api", "settings")));
  }
}
