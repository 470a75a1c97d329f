package io.supervised.faults.combination.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one run of a plan.
 *
 * @param report why it has failed or was skipped, beginning with the message of that exception
 * @param phases the times, as {@link Phases} prints them
 * @param overlaps the number of requests for each pair of {@link Overlaps}
 */
public record Verdict(
    Plan plan, Outcome outcome, String report, String phases, Map<String, Integer> overlaps) {

  /** Names the invariant, but not yet the values. */
  private static final int SYMPTOM_LETTERS = 30;

  /** A seed is skipped if its database is not installed. */
  public enum Outcome {
    PASSED,
    FAILED,
    SKIPPED
  }

  /** The verdict on a run that has not come to its audit. */
  public static Verdict unfinished(Plan plan, Outcome outcome, String report) {
    return new Verdict(plan, outcome, report, "unfinished", Map.of());
  }

  /** Whether this run has violated the same invariant as a failed one, apart from the numbers of entities and nodes. */
  public boolean repeats(Verdict failure) {
    return outcome == Outcome.FAILED && symptom().equals(failure.symptom());
  }

  private String symptom() {
    String letters = report.replaceAll("Assertion condition|Condition|with alias|\\P{L}", "");
    return letters.substring(0, Math.min(SYMPTOM_LETTERS, letters.length()));
  }

  /** One line, without the plan. */
  public String encode() {
    List<String> fields = new ArrayList<>(List.of(outcome.name(), report, phases));
    overlaps.forEach((pair, count) -> fields.addAll(List.of(pair, count.toString())));
    return fields.stream()
        .map(field -> URLEncoder.encode(field, UTF_8))
        .collect(Collectors.joining(" "));
  }

  public static Verdict decode(Plan plan, String line) {
    Iterator<String> fields = Stream.of(line.split(" ", -1))
        .map(field -> URLDecoder.decode(field, UTF_8))
        .iterator();
    Outcome outcome = Outcome.valueOf(fields.next());
    String report = fields.next();
    String phases = fields.next();
    Map<String, Integer> overlaps = new HashMap<>();
    while (fields.hasNext()) {
      overlaps.put(fields.next(), Integer.valueOf(fields.next()));
    }
    return new Verdict(plan, outcome, report, phases, overlaps);
  }

  @Override
  public String toString() {
    return "seed %d %s, with %d pairs: %s".formatted(plan.seed(), outcome, overlaps.size(), phases);
  }
}
