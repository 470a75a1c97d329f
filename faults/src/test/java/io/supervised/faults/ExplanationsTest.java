package io.supervised.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.check.downtime.Interruption;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExplanationsTest {

  private static Interruption after(String fault, boolean deserted) {
    return new Interruption(fault, "n2", "worker", Instant.EPOCH, deserted);
  }

  private static boolean names(String answer, String fault) {
    return Explanations.names(answer, after(fault, false), true);
  }

  @Test
  void an_answer_names_the_node_and_what_had_happened_to_it() {
    assertThat(names("until 03:12, then started on n1; node n2 has died", "kill"))
        .isTrue();
    assertThat(names("because node n3 has died", "kill")).isFalse();
    assertThat(names("because node n2 stood still for 2.0 s", "kill")).isFalse();
    assertThat(names("because node n2 stood still for 2.0 s", "pause")).isTrue();
    assertThat(names("because node n2 leaves or is drained", "restart")).isTrue();
    assertThat(names("because node n2 lost the quorum: too few", "deaf")).isTrue();
  }

  @Test
  void a_killed_node_may_count_as_silent_only_if_a_refusal_proves_nothing() {
    String answer = "because node n2 was left out";
    assertThat(Explanations.names(answer, after("kill", false), false)).isTrue();
    assertThat(names(answer, "kill")).isFalse();
  }

  @Test
  void when_no_node_ran_the_beginning_is_all_that_can_be_known() {
    assertThat(Explanations.names(
            "nothing is known; the first event that any node remembers is of 03:12: node up on n1",
            after("kill-all", true),
            true))
        .isTrue();
    assertThat(Explanations.names("node n2 has died", after("kill-all", true), true))
        .isFalse();
  }

  @Test
  void the_numbers_of_schedules_add_up() {
    Explanations sum =
        new Explanations(3, List.of("a"), 1, 2).plus(new Explanations(4, List.of(), 0, 5));
    assertThat(sum)
        .hasToString(
            "explain names 7 of 8 faults that interrupted children; 1 are known to no living node, 7 interrupted none");
    assertThat(sum.details()).endsWith("not these:\n  a");
  }
}
