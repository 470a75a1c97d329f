package io.supervised.engine.admin.cli;

import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "health", description = "Run a probe, and print yes or no.")
final class HealthCommand extends ReportCommand {

  @Parameters(index = "0", description = "started, ready or live.")
  String probe = "";

  @Override
  int report() {
    if (!Set.of("started", "ready", "live").contains(probe)) {
      throw new CommandFailure(
          ExitCodes.USAGE, "Unknown probe '" + probe + "': give started, ready or live");
    }
    boolean up = client().probe(Target.of("health", probe));
    print(up ? "yes" : "no");
    return up ? ExitCodes.OK : ExitCodes.FAILED;
  }
}
