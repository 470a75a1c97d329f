package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(name = "beans", description = "Show child counts and calls for each bean.")
final class BeansCommand extends ReportCommand {

  @Override
  int report() {
    return print(client().get(Target.of("api", "beans")));
  }
}
