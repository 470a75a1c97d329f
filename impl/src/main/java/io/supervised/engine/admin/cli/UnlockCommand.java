package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "unlock", description = "Release a lock by force. Its holder is not notified.")
final class UnlockCommand extends Subcommand {

  @Parameters(index = "0", description = "The lock's name.")
  String lock = "";

  @Option(names = "--fence", description = "Only if it is still held with this fence.")
  @Nullable
  Long fence;

  @Override
  public Integer call() {
    return print(client().post(Target.of("api", "locks", lock, "release").with("fence", fence)));
  }
}
