package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;

@Command(name = "resume", description = "Let the drained node at --url host children again.")
final class ResumeCommand extends Subcommand {

  @Override
  public Integer call() {
    return print(client().post(Target.of("api", "resume")));
  }
}
