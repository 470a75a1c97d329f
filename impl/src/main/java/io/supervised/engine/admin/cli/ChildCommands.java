package io.supervised.engine.admin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that explain or change one child. */
final class ChildCommands {

  private ChildCommands() {}

  /** The base of the commands that send one request about a child. */
  abstract static class ChildCommand extends Subcommand {

    @Parameters(index = "0", description = "The child's name.")
    String child = "";

    /** The route of the child that has the command's name. */
    final Target target() {
      return Target.of("api", "children", child, spec().name());
    }

    @Override
    public Integer call() throws IOException {
      return print(client().post(target()));
    }
  }

  @Command(name = "explain", description = "Show where a child runs, why, and its history.")
  static final class Explain extends ReportCommand {

    @Parameters(index = "0", description = "The child's name.")
    String child = "";

    @Option(
        names = "--at",
        description = "Also show where the child was at this time (UTC), such as 03:12.")
    @Nullable
    String at;

    @Override
    int report() {
      String answer = client().get(Target.of("api", "children", child).with("at", at));
      print(answer);
      if (at == null && !follow && hasField(answer, "exists", "false")) {
        throw new CommandFailure(ExitCodes.FAILED, "There is no child '" + child + "'");
      }
      return ExitCodes.OK;
    }
  }

  @Command(name = "restart", description = "Restart a child.")
  static final class Restart extends ChildCommand {}

  @Command(name = "terminate", description = "Stop a child permanently and delete its state.")
  static final class Terminate extends ChildCommand {}

  @Command(name = "move", description = "Move a child to a node.")
  static final class Move extends ChildCommand {

    @Parameters(index = "1", description = "The target node's name.")
    String node = "";

    @Override
    public Integer call() {
      return print(client().post(target().with("node", node)));
    }
  }

  /** The base of the commands that send one request about a scheduled method. */
  abstract static class TimerCommand extends ChildCommand {

    @Parameters(index = "1", description = "The name of an @Every or @Cron method.")
    String method = "";

    final String post() {
      return client()
          .withExtraTimeout(AdminClient.CHILD_TIMEOUT)
          .post(target().with("method", method));
    }

    @Override
    public Integer call() {
      return print(post());
    }
  }

  @Command(
      name = "pause-job",
      description = "Pause a timer until 'resume-job', on whichever node its child runs.")
  static final class PauseTimer extends TimerCommand {}

  @Command(
      name = "resume-job",
      description = "Resume a paused timer, without the runs that it has missed.")
  static final class ResumeTimer extends TimerCommand {}

  @Command(name = "run", description = "Run a timer now; exit with 1 if it fails.")
  static final class Run extends TimerCommand {

    @Override
    public Integer call() {
      String answer = post();
      print(answer);
      return hasField(answer, "result", root().json ? "\"failed\"" : "failed")
          ? ExitCodes.FAILED
          : ExitCodes.OK;
    }
  }

  @Command(
      name = "inspect",
      description = "Show what an entity reports about itself, and its actions.")
  static final class Inspect extends ChildCommand {

    @Override
    public Integer call() {
      return print(client().get(target()));
    }
  }

  @Command(name = "act", description = "Perform an action that 'inspect' lists.")
  static final class Act extends ChildCommand {

    @Parameters(index = "1", description = "The action.")
    String action = "";

    @Override
    public Integer call() {
      return print(client().post(target().with("action", action)));
    }
  }

  @Command(name = "state", description = "Print a child's state as JSON. Requires the token.")
  static final class State extends ChildCommand {

    @Override
    public Integer call() {
      String json = client().withExtraTimeout(AdminClient.CHILD_TIMEOUT).get(target());
      root().out.writeBytes(json.getBytes(UTF_8)); // the console's charset might lose characters
      if (root().out.checkError()) {
        throw new CommandFailure(
            ExitCodes.FAILED, "The output is incomplete. Check the free disk space");
      }
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "replace-state",
      description =
          "Replace a child's state, unless it has changed since it was read, and list the changes.")
  static final class ReplaceState extends ChildCommand {

    @Parameters(index = "1", description = "The edited output of 'state', or - for standard input.")
    Path file = Path.of("");

    @Option(
        names = "--revision",
        description = "The revision to replace. Default: the one in the file.")
    @Nullable
    String revision;

    @Option(names = "--dry-run", description = "Only validate the file and list the changes.")
    boolean dryRun;

    @Override
    public Integer call() throws IOException {
      Target target = Target.of("api", "children", child, "state")
          .with("revision", revision)
          .with("dry-run", dryRun ? "true" : null);
      try (InputStream answer = client()
          .withExtraTimeout(AdminClient.CHILD_TIMEOUT)
          .upload(target, new ByteArrayInputStream(content()))) {
        return print(new String(answer.readAllBytes(), UTF_8));
      }
    }

    private byte[] content() throws IOException {
      if (file.toString().equals("-")) {
        return root().in.readAllBytes();
      }
      try (InputStream in = BackupCommands.BackupFileCommand.open(file)) {
        return in.readAllBytes();
      }
    }
  }
}
