package io.supervised.engine.admin.cli;

import io.supervised.engine.admin.operator.ChildFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Terminates the entities of a type page by page, and stops after the first page with a failure. */
@Command(
    name = "terminate-entities",
    description =
        "Terminate all entities of a type, also of a removed one, and delete their states.")
final class TerminateEntitiesCommand extends Subcommand {

  private static final int PAGE = 500;

  /** A page waits for the shutdown of its active entities. */
  private static final Duration PAGE_TIMEOUT = Duration.ofMinutes(30);

  @Parameters(index = "0", description = "The entity type, as in 'entities'.")
  String type = "";

  @Option(
      names = "--yes",
      description = "Do not ask for a confirmation. Required without a terminal.")
  boolean confirmed;

  @Override
  public Integer call() throws IOException {
    AdminClient client = client().withJson().withExtraTimeout(PAGE_TIMEOUT);
    client.get(Target.of("api", "token"));
    long count = new JsonAnswer(client.get(Target.of("api", "entities", type).with("limit", 1)))
        .number("/count");
    if (count > 0 && !confirmed) {
      confirm(count);
    }
    long terminated = 0;
    List<ChildFailure> failures = List.of();
    // an entity that is created after a count of 0 was not confirmed
    boolean more = count > 0;
    String from = null;
    Optional<String> warning = Optional.empty();
    while (more && failures.isEmpty()) {
      JsonAnswer page = new JsonAnswer(client.post(Target.of("api", "entities", type, "terminate")
          .with("confirm", type)
          .with("limit", PAGE)
          .with("from", from)));
      terminated += page.number("/terminated");
      failures = failuresIn(page);
      warning = page.find("/warning");
      from = page.find("/next").orElse(null);
      more = from != null;
      if (more) {
        root().err.println(terminated + " of " + count + " entities terminated");
      }
    }
    record Summary(
        boolean complete, long terminated, List<ChildFailure> failures, Optional<String> warning) {}
    print(new Summary(failures.isEmpty(), terminated, failures, warning));
    return failures.isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
  }

  private void confirm(long count) throws IOException {
    root()
        .err
        .printf(
            "This terminates %d entities of type '%s', and deletes their states and reminders. It cannot be undone.%n",
            count, type);
    confirm("type", type);
  }

  private static List<ChildFailure> failuresIn(JsonAnswer page) {
    return Stream.iterate(0, index -> index + 1)
        .map(index -> "/failures/" + index)
        .takeWhile(row -> page.find(row + "/child").isPresent())
        .map(row -> new ChildFailure(page.text(row + "/child"), page.text(row + "/message")))
        .toList();
  }
}
