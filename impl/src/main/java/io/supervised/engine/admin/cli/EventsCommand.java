package io.supervised.engine.admin.cli;

import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "events", description = "Show recent events; with --follow, each new event once.")
final class EventsCommand extends ReportCommand {

  /** Users' text cannot match either pattern: tables remove its line breaks, and JSON escapes its quotes. */
  private static final Pattern TABLE_NUMBER = Pattern.compile("(?dm)^(\\d+)");

  private static final Pattern JSON_NUMBER = Pattern.compile("\\{\"number\":(\\d+)");

  /** The most that a node returns for one request. */
  private static final int PAGE = 1_000;

  @Option(names = "--after", description = "Only events with a higher number.")
  @Nullable
  String after;

  @Option(names = "--limit", description = "Number of events. Default: 100.")
  @Nullable
  String limit;

  @Override
  int report() {
    int printed = printNext();
    limit = Integer.toString(PAGE);
    while (follow && printed == PAGE && !root().out.checkError()) {
      printed = printNext();
    }
    return ExitCodes.OK;
  }

  /** Prints the events after the cursor, advances it, and returns their number. */
  private int printNext() {
    String events =
        client().get(Target.of("api", "events").with("after", after).with("limit", limit));
    LongSummaryStatistics numbers = (root().json ? JSON_NUMBER : TABLE_NUMBER)
        .matcher(events)
        .results()
        .mapToLong(event -> Long.parseLong(event.group(1)))
        .summaryStatistics();
    if (numbers.getCount() == 0) {
      if (after == null && !events.isBlank()) {
        print(events);
      }
      after = Objects.toString(after, "0");
      return 0;
    }
    long lost = after == null ? 0 : numbers.getMin() - Long.parseLong(after) - 1;
    if (lost > 0) {
      root().err.println(lost + " events were overwritten on the node before they could be read");
    }
    print(events);
    after = Long.toString(numbers.getMax());
    return (int) numbers.getCount();
  }
}
