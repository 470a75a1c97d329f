package io.supervised.faults.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.check.evidence.Rule;
import io.supervised.faults.check.evidence.SilenceLimit;
import io.supervised.faults.check.evidence.Violation;
import io.supervised.faults.history.EventKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResolvedLinksTest {

  private static final Duration LONGEST = Duration.ofSeconds(3);
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Members a, b and d, with these links cut from 4 s to 12 s. */
  private static Story cut(String links) {
    return Story.of("c")
        .process("d", 0, Story.END + 100)
        .told("a", 10, EventKind.JOINED, "1")
        .told("b", 20, EventKind.JOINED, "1")
        .told("d", 30, EventKind.JOINED, "1")
        .told("a", 40, EventKind.NODEUP, "d/1")
        .begin("a", "c", 1, 100)
        .driver(4000, EventKind.LINKS, "", links)
        .driver(12_000, EventKind.LINKS, "", "");
  }

  private static List<Rule> broken(Story story, String... listed) {
    SilenceLimit limit = new SilenceLimit(LONGEST, PAUSE, 2, Set.of(listed), true);
    return story.check(limit).violations().stream().map(Violation::rule).toList();
  }

  @Test
  void both_ends_must_not_stay_members() {
    assertThat(broken(cut("b>d"))).containsExactly(Rule.L4);
  }

  @Test
  void an_eviction_in_time_resolves_the_link() {
    assertThat(broken(cut("b>d").told("a", 6000, EventKind.NODEDOWN, "d/1"))).isEmpty();
  }

  @Test
  void an_evicted_node_must_not_keep_returning() {
    Story story = cut("b>d")
        .told("a", 6000, EventKind.NODEDOWN, "d/1")
        .told("a", 7000, EventKind.NODEUP, "d/2")
        .told("a", 9000, EventKind.NODEDOWN, "d/2");
    assertThat(broken(story)).containsExactly(Rule.L4);
  }

  @Test
  void lost_packets_are_no_broken_link() {
    assertThat(broken(cut("a>d,b>d"))).isEmpty();
  }

  @Test
  void a_link_between_hosts_that_the_quorum_needs_is_excused() {
    assertThat(broken(cut("b>d"), "b", "d")).isEmpty();
  }
}
