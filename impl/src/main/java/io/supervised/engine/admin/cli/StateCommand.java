package io.supervised.engine.admin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "state", description = "Print a child's state as JSON. Requires the token.")
final class StateCommand extends Subcommand {

  @Parameters(index = "0", description = "The child's name.")
  String child = "";

  @Override
  public Integer call() {
    String json = client()
        .withExtraTimeout(AdminClient.CHILD_TIMEOUT)
        .get(Target.of("api", "children", child, "state"));
    root().out.writeBytes(json.getBytes(UTF_8)); // the console's charset might lose characters
    if (root().out.checkError()) {
      throw new CommandFailure(
          ExitCodes.FAILED, "The output is incomplete. Check the free disk space");
    }
    return ExitCodes.OK;
  }
}
