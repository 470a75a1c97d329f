package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for job queues and workflows. {@code inspect} and {@code act} serve a single job or run. */
final class WorkCommands {

  private WorkCommands() {}

  /** Lists the groups of the kind that has the command's name, or the items of one. */
  abstract static class Listing extends ReportCommand {
    @Parameters(
        arity = "0..1",
        description = "List the items of this one. Default: list all, with their counts.")
    @Nullable
    String name;

    @Option(names = "--status", description = "The status of the items. Default: ${DEFAULT-VALUE}.")
    String status;

    @Option(names = "--limit", description = "Page size. Default: 100.")
    @Nullable
    String limit;

    @Option(names = "--from", description = "The value of 'next' on the previous page.")
    @Nullable
    String from;

    Listing(String usualStatus) {
      status = usualStatus;
    }

    Target items(String group) {
      return Target.of("api", "work", spec().name(), group).with("limit", limit).with("from", from);
    }

    @Override
    int report() {
      Target target = name == null
          ? Target.of("api", "work", spec().name())
          : items(name).with("status", status);
      return print(client().get(target));
    }
  }

  @Command(name = "queues", description = "List job queues with their counts, or the jobs of one.")
  static final class Queues extends Listing {
    Queues() {
      super("waiting");
    }

    @Option(
        names = "--cause",
        description = "With --status=failed, only those of a cause from 'queue'.")
    @Nullable
    String cause;

    @Override
    Target items(String group) {
      return super.items(group).with("cause", cause);
    }
  }

  @Command(
      name = "workflows",
      description = "List workflows with their counts, or the runs of one.")
  static final class Workflows extends Listing {
    Workflows() {
      super("running");
    }
  }

  /** Performs the action with which the command's name begins. */
  abstract static class QueueAction extends Subcommand {
    @Parameters(index = "0", description = "The queue's name.")
    String queue = "";

    @Override
    public Integer call() {
      String action = spec().name().replace("-queue", "");
      return print(client().post(Target.of("api", "work", "queues", queue, action)));
    }
  }

  @Command(
      name = "pause-queue",
      description = "Start no further job of a queue. Running jobs continue.")
  static final class PauseQueue extends QueueAction {}

  @Command(name = "resume-queue", description = "Start the jobs of a paused queue again.")
  static final class ResumeQueue extends QueueAction {}
}
