package io.supervised.engine.admin.cli;

import picocli.AutoComplete;
import picocli.CommandLine.Command;

@Command(name = "completion", description = "Print a bash completion script.")
final class CompletionCommand extends Subcommand {

  @Override
  public Integer call() {
    return print(AutoComplete.bash("supervised", rootSpec().commandLine()));
  }
}
