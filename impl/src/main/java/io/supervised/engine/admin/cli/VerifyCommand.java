package io.supervised.engine.admin.cli;

import java.io.IOException;
import picocli.CommandLine.Command;

@Command(name = "verify", description = "Check a backup file, without a cluster.")
final class VerifyCommand extends BackupFileCommand {

  @Override
  public Integer call() throws IOException {
    printSummary(verify(file));
    return ExitCodes.OK;
  }
}
