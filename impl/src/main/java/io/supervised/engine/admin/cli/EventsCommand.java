package io.supervised.engine.admin.cli;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "events", description = "Show recent events; with --follow, each new event once.")
final class EventsCommand extends ReportCommand {

  /** The number that starts each event, in a table or in JSON. */
  private static final Pattern NUMBER = Pattern.compile("(?m)(?:^|\\{\"number\":)(\\d+)");

  @Option(names = "--after", description = "Only events with a higher number.")
  @Nullable
  String after;

  @Option(names = "--limit", description = "Number of events. Default: 100.")
  @Nullable
  String limit;

  @Override
  int report() {
    String events =
        client().get(Target.of("api", "events").with("after", after).with("limit", limit));
    Optional<String> newest = NUMBER
        .matcher(events)
        .results()
        .map(event -> event.group(1))
        .reduce((earlier, later) -> later);
    if (newest.isPresent() || (after == null && !events.isBlank())) {
      print(events);
    }
    after = newest.orElse(Objects.toString(after, "0"));
    return ExitCodes.OK;
  }
}
