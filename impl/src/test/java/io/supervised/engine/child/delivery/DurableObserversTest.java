package io.supervised.engine.child.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.child.delivery.DurableObservers.Observer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DurableObserversTest {

  private static final Object EVENT = "fire";
  private static final Observer AUDIT = observer("Alarm");
  private static final Observer PAGER = observer("Alarm", "@Critical()");

  /** The stored form: the tags that observers asked for, a separator, and the others. */
  private static final List<String> STORED = List.of("@Urgent()", "-", "@Local()");

  private static Observer observer(String... tags) {
    return new Observer(Set.of(tags), (event, delivery) -> {});
  }

  private static DurableObservers release(Map<String, String> renames, Observer... observers) {
    return new DurableObservers(
        List.of(observers),
        Set.of(),
        event -> Set.of("Alarm"),
        (tag, observed) -> Optional.ofNullable(renames.get(tag)));
  }

  @Test
  void an_event_records_the_tags_that_its_observers_asked_for() {
    DurableObservers first = release(Map.of(), AUDIT, observer("Alarm", "@Urgent()"));

    assertThat(first.tagsToStore(EVENT, Set.of("Alarm", "@Urgent()", "@Local()")))
        .isEqualTo(STORED);
    assertThat(first.tagsToStore(EVENT, Set.of("Alarm"))).isEmpty();
    assertThat(first.of(EVENT, STORED)).hasSize(2);
  }

  @Test
  void a_renamed_tag_reaches_its_observer_with_or_without_the_separator() {
    DurableObservers next = release(Map.of("@Urgent()", "@Critical()"), AUDIT, PAGER);

    assertThat(next.of(EVENT, STORED)).containsExactly(AUDIT, PAGER);
    assertThat(next.of(EVENT, List.of("@Urgent()"))).containsExactly(AUDIT, PAGER);
  }

  @Test
  void an_event_that_would_miss_an_observer_reaches_none() {
    assertThatThrownBy(() -> release(Map.of(), AUDIT, PAGER).of(EVENT, STORED))
        .hasMessageContainingAll("SUPV04405", "@Urgent()");
  }
}
