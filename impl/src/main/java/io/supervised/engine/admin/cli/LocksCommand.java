package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "locks", description = "List held locks with their holders.")
final class LocksCommand extends ReportCommand {

  @Parameters(index = "0", arity = "0..1", description = "Only the lock of this name.")
  @Nullable
  String lock;

  @Override
  int report() {
    return print(
        client().get(lock == null ? Target.of("api", "locks") : Target.of("api", "locks", lock)));
  }
}
