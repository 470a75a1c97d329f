package io.supervised.examples.quickstart;

import static io.supervised.examples.quickstart.Histories.begun;
import static io.supervised.examples.quickstart.Histories.saved;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SavedTalliesTest {

  private static final Tally FIRST = new Tally(1, 2, 10);
  private static final Tally SECOND = new Tally(2, 4, 20);

  @Test
  void a_child_that_continues_from_its_tally_has_lost_nothing() {
    assertThat(failoverWith(FIRST).losses()).isEmpty();
  }

  @Test
  void a_child_that_starts_over_has_lost_state() {
    assertThat(failoverWith(Tally.ZERO).losses())
        .singleElement()
        .asString()
        .startsWith("c continued on bob");
  }

  @Test
  void the_restored_tally_is_the_first_of_the_current_activation() {
    assertThat(failoverWith(FIRST).restored(Set.of("c"))).isEqualTo(FIRST);
  }

  private static SavedTallies failoverWith(Tally restored) {
    return SavedTallies.of(List.of(
        begun(1, "ann", "c", 1),
        saved(2, "ann", "c", Tally.ZERO),
        saved(3, "ann", "c", FIRST),
        begun(4, "bob", "c", 2),
        saved(5, "bob", "c", restored),
        saved(6, "bob", "c", SECOND)));
  }
}
