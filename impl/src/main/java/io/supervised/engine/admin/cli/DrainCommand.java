package io.supervised.engine.admin.cli;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "drain", description = "Move all children off the node at --url.")
final class DrainCommand extends Subcommand {

  @Option(
      names = "--wait",
      description = "Wait for the drain; exit with 1 if it does not complete.")
  boolean wait;

  @Option(names = "--timeout", description = "The limit for --wait. Default: 10m.")
  @Nullable
  Duration timeout;

  @Override
  public Integer call() {
    Duration limit = Objects.requireNonNullElse(timeout, Duration.ofMinutes(10));
    if ((timeout != null && !wait)
        || limit.isNegative()
        || limit.compareTo(Duration.ofDays(1)) > 0) {
      throw new CommandFailure(
          ExitCodes.USAGE, "--timeout needs --wait, and a duration of up to 24h");
    }
    Target drain = Target.of("api", "drain");
    String answer = wait
        ? client().withExtraTimeout(limit).post(drain.with("wait", limit))
        : client().post(drain);
    print(answer);
    if (hasField(answer, "done", "true")) {
      return ExitCodes.OK;
    }
    if (!root().json) {
      root()
          .err
          .println(
              "The drain continues in the background. 'drain --wait' waits for it, and 'resume' cancels it");
    }
    return wait ? ExitCodes.FAILED : ExitCodes.OK;
  }
}
