package io.supervised.faults.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.check.downtime.Chance;
import io.supervised.faults.check.evidence.Rule;
import io.supervised.faults.check.evidence.SilenceLimit;
import io.supervised.faults.check.evidence.Violation;
import io.supervised.faults.history.EventKind;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** A silence is excused as long as too few nodes run and hear each other. */
class SilencesTest {

  private static final SilenceLimit LIMIT =
      new SilenceLimit(Duration.ofSeconds(3), Duration.ofMillis(500), 2);

  /** Members a, b and d; the child runs on a until then, and on b from the second moment on. */
  private static Story silent(int from, int to) {
    return Story.of("c")
        .process("d", 0, Story.END + 100)
        .told("a", 10, EventKind.JOINED, "1")
        .told("b", 20, EventKind.JOINED, "1")
        .told("d", 30, EventKind.JOINED, "1")
        .active("a", "c", 1, 100, from)
        .begin("b", "c", 2, to);
  }

  /** Node d is evicted, and reachable again when a dies behind these cut links. */
  private static Story afterDeathOfLastOtherMember(String cut) {
    Story story = silent(7000, 11_000)
        .told("b", 40, EventKind.NODEUP, "d/1")
        .told("b", 5000, EventKind.NODEDOWN, "d/1")
        .kill("a", 7000)
        .driver(7000, EventKind.EXITED, "a#1", "137");
    links(story, 4000, "d>a,d>b");
    links(story, 7000, cut);
    return story;
  }

  private static Story links(Story story, int at, String cut) {
    return story.driver(at, EventKind.LINKS, "", cut);
  }

  private static Chance complains(Story story) {
    Report report = story.check(LIMIT);
    assertThat(report.violations())
        .as("%s", report)
        .extracting(Violation::rule)
        .containsExactly(Rule.SILENCE);
    return report.longestSilence().orElseThrow().chance();
  }

  private static void excuses(Story story) {
    Report report = story.check(LIMIT);
    assertThat(report.isGreen()).as("%s", report).isTrue();
  }

  @Nested
  class there_is_no_excuse_if {

    @Test
    void nothing_has_happened() {
      Chance chance = complains(silent(5000, 8100));
      assertThat(chance.nodes()).containsExactly("a", "b", "d");
      assertThat(chance.nanos()).isEqualTo(Story.millis(3100));
    }

    @Test
    void one_node_is_dead_and_the_others_are_enough() {
      Chance chance = complains(silent(5000, 9000).kill("a", 5000));
      assertThat(chance.nodes()).containsExactly("b", "d");
    }

    @Test
    void one_node_is_cut_off_and_back_again_and_again() {
      Story story = silent(5000, 9000);
      for (int at = 5000; at < 9000; at += 1000) {
        links(story, at, "a>b,a>d,b>a,d>a");
        links(story, at + 500, "");
      }
      assertThat(complains(story).nodes()).containsExactly("b", "d");
    }

    @Test
    void a_node_is_needed_that_is_slow_to_be_a_member_again() {
      Story story = silent(11_000, 15_000)
          .told("a", 40, EventKind.NODEUP, "d/1")
          .told("a", 5000, EventKind.NODEDOWN, "d/1")
          .told("a", 15_000, EventKind.NODEUP, "d/1");
      links(story, 4000, "d>a,d>b");
      links(story, 6000, "");
      links(story, 11_000, "a>b,a>d,b>a,d>a");
      assertThat(complains(story).nodes()).containsExactly("b", "d");
    }

    @Test
    void the_last_other_member_has_died_within_reach() {
      assertThat(complains(afterDeathOfLastOtherMember("d>a,a>d")).nodes())
          .containsExactly("b", "d");
    }

    @Test
    void but_that_death_is_an_excuse_if_a_refusal_proves_nothing() {
      SilenceLimit strict = new SilenceLimit(LIMIT.longest(), LIMIT.pause(), 2, Set.of(), false);
      assertThat(afterDeathOfLastOtherMember("d>a,a>d").check(strict).violations())
          .isEmpty();
    }

    @Test
    void a_process_stands_still_for_moments() {
      Story story = silent(5000, 9000);
      for (int at = 5000; at < 9000; at += 100) {
        story.pause("b", at, at + 50);
      }
      complains(story);
    }
  }

  @Nested
  class it_is_an_excuse_that {

    @Test
    void it_was_short() {
      excuses(silent(5000, 7900));
    }

    @Test
    void two_of_three_do_not_run() {
      excuses(silent(5000, 12_000).kill("a", 5000).pause("d", 5000, 11_000));
    }

    @Test
    void no_two_hear_each_other() {
      Story story = silent(5000, 12_000);
      links(story, 5000, "a>b,b>d,d>a"); // one way is enough
      links(story, 11_000, "");
      excuses(story);
    }

    @Test
    void the_last_members_have_lost_each_other_before_a_third_was_back() {
      Story story = silent(7000, 15_000)
          .told("a", 40, EventKind.NODEUP, "d/1")
          .told("a", 5000, EventKind.NODEDOWN, "d/1")
          .told("a", 15_000, EventKind.NODEUP, "d/1");
      links(story, 4000, "d>a,d>b");
      links(story, 6000, "");
      links(story, 7000, "a>b,a>d,b>a,d>a");
      links(story, 14_000, "");
      excuses(story);
    }

    @Test
    void the_last_other_member_has_died_out_of_reach() {
      excuses(afterDeathOfLastOtherMember("b>a,a>b"));
    }

    @Test
    void the_last_members_have_lost_each_other_while_a_third_could_only_send() {
      Story story = silent(7000, 15_000)
          .told("a", 40, EventKind.NODEUP, "d/1")
          .told("a", 5000, EventKind.NODEDOWN, "d/1")
          .told("a", 15_000, EventKind.NODEUP, "d/1");
      links(story, 4000, "a>d,b>d");
      links(story, 7000, "a>b,a>d,b>a,d>a");
      links(story, 14_000, "");
      excuses(story);
    }

    @Test
    void the_last_members_have_lost_each_other_while_a_broken_link_kept_a_third_out() {
      Story story = silent(11_000, 15_000)
          .told("a", 40, EventKind.NODEUP, "d/1")
          .told("a", 5000, EventKind.NODEDOWN, "d/1")
          .told("a", 15_000, EventKind.NODEUP, "d/1");
      links(story, 4000, "d>a");
      links(story, 11_000, "a>b,a>d,b>a,d>a");
      links(story, 14_500, "");
      excuses(story);
    }

    @Test
    void one_member_and_one_evicted_node_are_too_few_to_bootstrap_four_hosts() {
      Story story = silent(7000, 15_000)
          .told("b", 40, EventKind.NODEUP, "a/1")
          .told("b", 40, EventKind.NODEUP, "d/1")
          .pause("d", 1000, 9000)
          .told("b", 3000, EventKind.NODEDOWN, "d/1")
          .kill("a", 7000)
          .told("b", 7010, EventKind.NODEDOWN, "a/1");
      Set<String> hosts = Set.of("a", "b", "d", "e");

      Report report = story.check(new SilenceLimit(LIMIT.longest(), LIMIT.pause(), 2, hosts, true));

      assertThat(report.violations()).isEmpty();
      assertThat(complains(story).nodes()).as("with three hosts").containsExactly("b", "d");
    }

    @Test
    void there_was_always_something_new() {
      Story story = silent(5000, 11_000);
      links(story, 5000, "a>b,b>a,a>d,d>a");
      links(story, 7000, "b>a,b>d,a>b,d>b");
      links(story, 9000, "d>a,d>b,a>d,b>d");
      excuses(story);
    }
  }
}
