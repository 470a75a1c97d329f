package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class RuleTest {

  @Test
  void each_marked_rule_is_broken_by_a_mutant_and_each_mutant_breaks_a_marked_rule()
      throws IOException {
    assertThat(Rule.in(MutantLab.SOURCES))
        .extracting(Rule::against)
        .containsExactlyInAnyOrderElementsOf(Mutants.ALL.stream()
            .flatMap(mutant -> mutant.rules().keySet().stream())
            .distinct()
            .toList());
  }
}
