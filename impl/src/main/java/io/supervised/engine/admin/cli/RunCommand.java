package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "run", description = "Run a scheduled job now; exit with 1 if it fails.")
final class RunCommand extends Subcommand {

  @Parameters(index = "0", description = "The child's name.")
  String child = "";

  @Parameters(index = "1", description = "The name of an @Every or @Cron method.")
  String method = "";

  @Override
  public Integer call() {
    String answer = client()
        .withExtraTimeout(AdminClient.CHILD_TIMEOUT)
        .post(Target.of("api", "children", child, "run").with("method", method));
    print(answer);
    return hasField(answer, "result", root().json ? "\"failed\"" : "failed")
        ? ExitCodes.FAILED
        : ExitCodes.OK;
  }
}
