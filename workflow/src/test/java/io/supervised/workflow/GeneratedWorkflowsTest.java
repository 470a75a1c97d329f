package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.workflow.Trial.Defect;
import io.supervised.workflow.Trial.Disturbance;
import io.supervised.workflow.Trial.Event;
import io.supervised.workflow.Trial.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Disturbs {@code -Dworkflows.programs} generated workflows at each of their commits, beginning with
 * {@code -Dworkflows.seed}. It reports a shrunk scenario for each rule that is broken.
 */
@Isolated // it silences a logger
@Tag("proves:workflow-steps")
@Tag("proves:workflow-cancellation")
@Tag("proves:workflow-clean-up")
@Tag("proves:workflow-stuck")
class GeneratedWorkflowsTest {

  private static final int PROGRAMS = Integer.getInteger("workflows.programs", 2_000);
  private static final long SEED = Long.getLong("workflows.seed", 0);

  private final Logger log = Logger.getLogger("io.supervised.workflow");
  private final Level level = log.getLevel();
  private final Map<String, String> broken = new TreeMap<>();

  @BeforeEach
  void silenceLog() {
    log.setLevel(Level.OFF);
  }

  @AfterEach
  void restoreLog() {
    log.setLevel(level);
  }

  @Test
  void a_run_behaves_as_plain_java_and_keeps_the_rules_of_cancellation() {
    for (long seed = SEED; seed < SEED + PROGRAMS; seed++) {
      Random random = new Random(new Random(seed).nextLong()); // adjacent seeds begin alike
      List<Program> program = Program.generate(random);
      Trial calm = check(seed, new Scenario(program, List.of(), Defect.NONE, "", false));
      for (int turn = 0; turn < calm.turns; turn++) {
        for (Defect defect : List.of(Defect.NONE, pick(random, List.of(Defect.values())))) {
          check(
              seed,
              new Scenario(
                  program,
                  eventsFrom(turn, random),
                  defect,
                  pick(random, calm.places),
                  random.nextBoolean()));
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  private static List<Event> eventsFrom(int first, Random random) {
    return Stream.iterate(first, turn -> turn + random.nextInt(2))
        .limit(1L + random.nextInt(4))
        .map(turn -> new Event(turn, pick(random, List.of(Disturbance.values()))))
        .toList();
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Trial check(long seed, Scenario scenario) {
    Trial trial = new Trial(scenario);
    trial
        .violation()
        .ifPresent(rule -> broken.computeIfAbsent(
            rule, first -> "seed " + seed + ": " + new Trial(shrink(scenario, rule)) + "\n"));
    return trial;
  }

  private static Scenario shrink(Scenario failing, String rule) {
    List<Event> events = failing.events();
    List<Event> earlier = events.stream()
        .map(each -> new Event(Math.max(0, each.turn() - 1), each.what()))
        .toList();
    List<Scenario> candidates = new ArrayList<>();
    Program.smaller(failing.program()).forEach(program -> {
      candidates.add(with(failing, program, events));
      candidates.add(with(failing, program, earlier));
    });
    events.forEach(dropped -> candidates.add(with(
        failing,
        failing.program(),
        events.stream().filter(each -> !each.equals(dropped)).toList())));
    return candidates.stream()
        .filter(each -> new Trial(each).violation().filter(rule::equals).isPresent())
        .findFirst()
        .map(smaller -> shrink(smaller, rule))
        .orElse(failing);
  }

  private static Scenario with(Scenario base, List<Program> program, List<Event> events) {
    return new Scenario(program, events, base.defect(), base.place(), base.slowMail());
  }
}
