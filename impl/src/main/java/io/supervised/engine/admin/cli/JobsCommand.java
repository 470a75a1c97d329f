package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "jobs", description = "List scheduled jobs with their last result and next run.")
final class JobsCommand extends ReportCommand {

  @Option(names = "--name", description = "Only children whose name contains this text.")
  @Nullable
  String name;

  @Option(names = "--limit", description = "Number of rows. Default: 100.")
  @Nullable
  String limit;

  @Override
  int report() {
    return print(client().get(Target.of("api", "jobs").with("name", name).with("limit", limit)));
  }
}
