package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "top", description = "Show the busiest beans and children of the last minute.")
final class TopCommand extends ReportCommand {

  private static final String CLEAR_SCREEN = "\033[H\033[J";

  @Option(names = "--limit", description = "Rows of each table. Default: 8.")
  @Nullable
  String limit;

  @Option(names = "--once", description = "Do not refresh on a terminal.")
  boolean once;

  @Override
  int report() {
    String answer = client().get(Target.of("api", "top").with("limit", limit));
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
