package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for fenced locks. */
final class LockCommands {

  private LockCommands() {}

  @Command(
      name = "locks",
      description = "List held locks and permits of semaphores, with their holders.")
  static final class Locks extends ReportCommand {

    @Parameters(
        index = "0",
        arity = "0..1",
        description = "Only the lock or semaphore of this name.")
    @Nullable
    String lock;

    @Override
    int report() {
      return print(
          client().get(lock == null ? Target.of("api", "locks") : Target.of("api", "locks", lock)));
    }
  }

  @Command(name = "unlock", description = "Release a lock by force. Its holder is not notified.")
  static final class Unlock extends Subcommand {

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
}
