package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "deliveries",
    description = "List a child's reminders and outgoing messages, parked ones first.")
final class DeliveriesCommand extends Subcommand {

  @Parameters(index = "0", description = "The child's name.")
  String child = "";

  @Option(names = "--limit", description = "Number of rows. Default: 100.")
  @Nullable
  String limit;

  @Override
  public Integer call() {
    return print(client()
        .withExtraTimeout(AdminClient.CHILD_TIMEOUT)
        .get(Target.of("api", "children", child, "deliveries").with("limit", limit)));
  }
}
