package io.supervised.engine.admin.cli;

import io.supervised.engine.base.version.BuildVersion;
import java.io.InputStream;
import java.io.PrintStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Lists the commands, and holds the options that all of them accept. */
@Command(
    name = "supervised",
    description = "Monitors and manages a cluster through the admin endpoint of a node.",
    synopsisSubcommandLabel = "COMMAND",
    versionProvider = RootCommand.Version.class,
    footer = "%nPut -- before a name that starts with a dash.",
    subcommands = {
      ClusterReports.Status.class,
      ClusterReports.Problems.class,
      ClusterReports.Nodes.class,
      ClusterReports.Top.class,
      ClusterReports.Beans.class,
      ClusterReports.Methods.class,
      ClusterReports.Timers.class,
      ClusterReports.Children.class,
      ListEntitiesCommand.class,
      WorkCommands.Queues.class,
      QueueCommands.Show.class,
      WorkCommands.Workflows.class,
      ChildCommands.Explain.class,
      EventsCommand.class,
      ClusterReports.Plan.class,
      ClusterReports.Settings.class,
      ClusterReports.Health.class,
      ChildCommands.Restart.class,
      ChildCommands.Terminate.class,
      TerminateEntitiesCommand.class,
      ChildCommands.Move.class,
      ChildCommands.Run.class,
      ChildCommands.PauseTimer.class,
      ChildCommands.ResumeTimer.class,
      WorkCommands.PauseQueue.class,
      WorkCommands.ResumeQueue.class,
      QueueCommands.Limit.class,
      QueueCommands.Retry.class,
      QueueCommands.Cancel.class,
      QueueCommands.Start.class,
      QueueCommands.Delete.class,
      ChildCommands.Inspect.class,
      ChildCommands.Act.class,
      ChildCommands.State.class,
      ChildCommands.ReplaceState.class,
      DeliveryCommands.Parked.class,
      DeliveryCommands.Deliveries.class,
      DeliveryCommands.Retry.class,
      DeliveryCommands.Discard.class,
      UnitCommands.Units.class,
      UnitCommands.Resolve.class,
      ClusterCommands.Drain.class,
      ClusterCommands.Resume.class,
      ClusterCommands.Rebalance.class,
      LockCommands.Locks.class,
      LockCommands.Unlock.class,
      ClusterCommands.AcceptLoss.class,
      BackupCommands.Backup.class,
      BackupCommands.Verify.class,
      BackupCommands.Restore.class,
      ScriptCommands.Schema.class,
      CheckStoreCommand.class,
      ScriptCommands.Completion.class,
    })
final class RootCommand {

  @Option(
      names = "--url",
      paramLabel = "URL",
      scope = ScopeType.INHERIT,
      description =
          "The node's admin endpoint. Default: SUPERVISED_ADMIN_URL, or http://127.0.0.1:17700.")
  String url = System.getenv().getOrDefault("SUPERVISED_ADMIN_URL", "http://127.0.0.1:17700/");

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      scope = ScopeType.INHERIT,
      description = "The admin token. Default: SUPERVISED_ADMIN_TOKEN.")
  String token = System.getenv().getOrDefault("SUPERVISED_ADMIN_TOKEN", "");

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description =
          "PEM certificates to trust for https. Default: SUPERVISED_ADMIN_CACERT, or the JDK's trust store.")
  String cacert = System.getenv().getOrDefault("SUPERVISED_ADMIN_CACERT", "");

  @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON.")
  boolean json;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Print this help and exit.")
  boolean help;

  @Option(names = "--version", versionHelp = true, description = "Print the version and exit.")
  boolean version;

  final boolean terminal;
  final InputStream in;
  final PrintStream out;
  final PrintStream err;

  RootCommand(boolean terminal, InputStream in, PrintStream out, PrintStream err) {
    this.in = in;
    this.terminal = terminal;
    this.out = out;
    this.err = err;
  }

  /** Names the build of the command line, which may differ from that of the nodes. */
  static final class Version implements CommandLine.IVersionProvider {

    @Override
    public String[] getVersion() {
      return new String[] {"supervised " + BuildVersion.RUNNING};
    }
  }
}
