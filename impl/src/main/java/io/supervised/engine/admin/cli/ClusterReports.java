package io.supervised.engine.admin.cli;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that report on the cluster and its nodes. */
final class ClusterReports {

  private ClusterReports() {}

  @Command(name = "status", description = "Show problems, nodes and child counts.")
  static final class Status extends RouteReport {

    @Option(names = "--check", description = "Exit with 1 if there are problems.")
    boolean check;

    @Override
    int report() {
      return check ? printAndCheck(fetch(), "healthy") : super.report();
    }
  }

  @Command(
      name = "problems",
      description = "List the cluster's problems; exit with 1 if there are any.")
  static final class Problems extends RouteReport {

    @Override
    int report() {
      return follow ? super.report() : printAndCheck(fetch(), "healthy");
    }
  }

  @Command(
      name = "nodes",
      description = "Show each node's address, release, version, commit, uptime and heap.")
  static final class Nodes extends RouteReport {}

  @Command(name = "top", description = "Show the busiest beans and children of the last minute.")
  static final class Top extends RouteReport {

    private static final String CLEAR_SCREEN = "\033[H\033[J";

    @Option(names = "--limit", description = "Rows of each table. Default: 8.")
    @Nullable
    String limit;

    @Option(names = "--once", description = "Do not refresh on a terminal.")
    boolean once;

    @Override
    int report() {
      String answer = fetch();
      return print(refreshes() ? CLEAR_SCREEN + answer : answer);
    }

    @Override
    boolean repeats() {
      return follow || refreshes();
    }

    private boolean refreshes() {
      return root().terminal && !once && !root().json;
    }
  }

  @Command(name = "beans", description = "Show child counts and calls for each bean.")
  static final class Beans extends RouteReport {}

  @Command(name = "methods", description = "Show calls, failures and latency for each method.")
  static final class Methods extends RouteReport.Rows {

    @Option(names = "--bean", description = "Only methods of this bean.")
    @Nullable
    String bean;
  }

  @Command(
      name = "jobs",
      description =
          "List timers (@Every and @Cron methods) with their last result, and their next run or pause.")
  static final class Timers extends RouteReport.Rows {

    @Option(names = "--name", description = "Only children whose name contains this text.")
    @Nullable
    String name;
  }

  @Command(name = "children", description = "List children.")
  static final class Children extends RouteReport {

    @Option(names = "--name", description = "Only names that contain this text.")
    @Nullable
    String name;

    @Option(names = "--node", description = "Only children on this node.")
    @Nullable
    String node;

    @Option(names = "--bean", description = "Only children of this bean.")
    @Nullable
    String bean;

    @Option(
        names = "--state",
        description = "Only children in this state, such as ACTIVE or PASSIVATED.")
    @Nullable
    String state;

    @Option(names = "--limit", description = "Page size. Default: 100.")
    @Nullable
    String limit;

    @Option(names = "--from", description = "The value of 'next' on the previous page.")
    @Nullable
    String from;
  }

  @Command(name = "plan", description = "Show the moves that rebalancing would make.")
  static final class Plan extends RouteReport {}

  @Command(name = "settings", description = "Show the node's configuration, without secrets.")
  static final class Settings extends RouteReport {}

  @Command(name = "health", description = "Run a probe, and print yes or no.")
  static final class Health extends ReportCommand {

    @Parameters(index = "0", description = "started, ready or live.")
    String probe = "";

    @Override
    int report() {
      if (!Set.of("started", "ready", "live").contains(probe)) {
        throw new CommandFailure(
            ExitCodes.USAGE, "Unknown probe '" + probe + "': give started, ready or live");
      }
      boolean up = client().probe(Target.of("health", probe));
      print(up ? "yes" : "no");
      return up ? ExitCodes.OK : ExitCodes.FAILED;
    }
  }
}
