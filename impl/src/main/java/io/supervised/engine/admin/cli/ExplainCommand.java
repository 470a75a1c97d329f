package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "explain", description = "Show where a child runs, why, and its history.")
final class ExplainCommand extends ReportCommand {

  @Parameters(index = "0", description = "The child's name.")
  String child = "";

  @Option(
      names = "--at",
      description = "Also show where the child was at this time (UTC), such as 03:12.")
  @Nullable
  String at;

  @Override
  int report() {
    String answer = client().get(Target.of("api", "children", child).with("at", at));
    print(answer);
    if (at == null && !follow && hasField(answer, "exists", "false")) {
      throw new CommandFailure(ExitCodes.FAILED, "There is no child '" + child + "'");
    }
    return ExitCodes.OK;
  }
}
