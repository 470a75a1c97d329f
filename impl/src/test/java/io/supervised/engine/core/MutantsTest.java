package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The simulator detects every broken rule of the protocol, which shows that each rule is both needed and tested. */
@Isolated("it keeps all cores busy")
@Tag("proves:one-node")
@Tag("proof")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MutantsTest {

  private static final long MAX_SCHEDULES = Long.getLong("mutants.schedules", 40_000);

  static final List<Mutant> MUTANTS = Mutants.ALL;

  /** The search for each mutant begins at the seed that last killed it. {@code -Dmutants.record=true} updates the file. */
  private static final Path SEEDS = Path.of("src", "test", "resources", "killing-seeds.txt");

  private final MutantLab lab = new MutantLab();
  private final Map<String, Long> seeds = new ConcurrentSkipListMap<>();

  MutantsTest() throws IOException {
    for (String line : Files.readAllLines(SEEDS)) {
      String[] parts = line.split("=", 2);
      seeds.put(parts[0], Long.parseLong(parts[1]));
    }
  }

  @AfterAll
  void recordSeeds() throws IOException {
    if (Boolean.getBoolean("mutants.record")) {
      Files.write(SEEDS, seeds.entrySet().stream().map(Object::toString).toList());
    }
  }

  @ParameterizedTest
  @FieldSource("MUTANTS")
  void a_broken_rule_is_found(Mutant mutant, @TempDir Path folder) throws Exception {
    String violation =
        lab.findViolation(mutant, seeds.getOrDefault(mutant.toString(), 0L), MAX_SCHEDULES, folder);
    assertThat(violation)
        .as("violation of %s", mutant)
        .containsPattern("(" + mutant.breaks().replace(' ', '|') + "): ");
    seeds.put(mutant.toString(), Long.parseLong(violation.split(" ", 3)[1]));
  }
}
