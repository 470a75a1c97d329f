package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "methods", description = "Show calls, failures and latency for each method.")
final class MethodsCommand extends ReportCommand {

  @Option(names = "--bean", description = "Only methods of this bean.")
  @Nullable
  String bean;

  @Option(names = "--limit", description = "Number of rows. Default: 100.")
  @Nullable
  String limit;

  @Override
  int report() {
    return print(client().get(Target.of("api", "methods").with("bean", bean).with("limit", limit)));
  }
}
