package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "parked", description = "List the children that have parked deliveries.")
final class ParkedCommand extends ReportCommand {

  @Option(names = "--limit", description = "Number of rows. Default: 100.")
  @Nullable
  String limit;

  @Override
  int report() {
    return print(client().get(Target.of("api", "parked").with("limit", limit)));
  }
}
