package io.supervised.engine.admin.cli;

import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that examine one queue, change its limits, and change many of its jobs. */
final class QueueCommands {
  private QueueCommands() {}

  @Command(
      name = "queue",
      description = "Show the limits of a queue, its failed jobs by cause, and its last minutes.")
  static final class Show extends ReportCommand {
    @Parameters(index = "0", description = "The queue's name.")
    String queue = "";

    @Option(
        names = "--minutes",
        description = "How many to show, up to 60. Default: ${DEFAULT-VALUE}.")
    int minutes = 5;

    @Override
    int report() {
      return print(client()
          .get(Target.of("api", "work", "queues", queue, "details").with("minutes", minutes)));
    }
  }

  @Command(
      name = "limit-queue",
      description =
          "Override the limits of a queue. The value 'reset' restores that of the application.")
  static final class Limit extends Subcommand {
    @Parameters(index = "0", description = "The queue's name.")
    String queue = "";

    @Option(names = "--concurrency", description = "The jobs that run at once, or 'unlimited'.")
    @Nullable
    String concurrency;

    @Option(names = "--per-node", description = "The same on each node, 1 to 1000.")
    @Nullable
    String perNode;

    @Option(names = "--per-key", description = "The same for each key, or 'unlimited'.")
    @Nullable
    String perKey;

    @Option(
        names = "--rate",
        description = "The starts within a period, such as 100/min, or 'off'.")
    @Nullable
    String rate;

    @Option(names = "--reset", description = "Reset all limits that no option sets.")
    boolean reset;

    private @Nullable String valueOf(@Nullable String given) {
      return given == null && reset ? "reset" : given;
    }

    @Override
    public Integer call() {
      if (!reset && Stream.of(concurrency, perNode, perKey, rate).allMatch(Objects::isNull)) {
        throw new CommandFailure(
            ExitCodes.USAGE, "Set a limit, or pass --reset. The command 'queue' shows the limits");
      }
      return print(client()
          .post(Target.of("api", "work", "queues", queue, "limits")
              .with("concurrency", valueOf(concurrency))
              .with("per-node", valueOf(perNode))
              .with("per-key", valueOf(perKey))
              .with("rate", valueOf(rate))));
    }
  }

  /** Performs the action with which the command's name begins, page by page. */
  abstract static class Bulk extends Subcommand {
    @Parameters(index = "0", description = "The queue's name.")
    String queue = "";

    @Option(names = "--status", description = "The status of the jobs. Default: ${DEFAULT-VALUE}.")
    String status;

    @Option(names = "--cause", description = "Only the failed jobs of a cause from 'queue'.")
    @Nullable
    String cause;

    @Option(
        names = "--yes",
        description = "Do not ask for a confirmation. Required without a terminal.")
    boolean confirmed;

    Bulk(String usualStatus) {
      status = usualStatus;
    }

    @Override
    public Integer call() throws IOException {
      String action = spec().name().replace("-jobs", "");
      if (!confirmed) {
        root()
            .err
            .printf(
                "This will %s all %s jobs of the queue '%s'%s.%n",
                action, status, queue, cause == null ? "" : " that have this cause");
        confirm("queue", queue);
      }
      AdminClient client = client().withJson();
      Target jobs = Target.of("api", "work", "queues", queue, "jobs", action)
          .with("status", status)
          .with("cause", cause);
      long changed = 0;
      long skipped = 0;
      String from = null;
      do {
        JsonAnswer page = new JsonAnswer(client.post(jobs.with("from", from)));
        changed += page.number("/changed");
        skipped += page.number("/skipped");
        from = page.find("/next").orElse(null);
        if (from != null && root().terminal) {
          root().err.println(changed + " jobs changed");
        }
      } while (from != null);
      record Summary(long changed, long skipped) {}
      print(new Summary(changed, skipped));
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "retry-jobs",
      description = "Let the failed or cancelled jobs of a queue wait again.")
  static final class Retry extends Bulk {
    Retry() {
      super("failed");
    }
  }

  @Command(
      name = "cancel-jobs",
      description = "Cancel the waiting, scheduled or running jobs of a queue.")
  static final class Cancel extends Bulk {
    Cancel() {
      super("waiting");
    }
  }

  @Command(
      name = "start-jobs",
      description = "End the delays and backoffs of the scheduled jobs of a queue.")
  static final class Start extends Bulk {
    Start() {
      super("scheduled");
    }
  }

  @Command(
      name = "delete-jobs",
      description = "Delete jobs of a queue that have ended, except those of batches.")
  static final class Delete extends Bulk {
    Delete() {
      super("failed");
    }
  }
}
