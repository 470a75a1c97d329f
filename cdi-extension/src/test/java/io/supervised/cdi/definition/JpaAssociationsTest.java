package io.supervised.cdi.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Keep;
import io.supervised.engine.codec.StateTypeCheck;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.allow.AllowList;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.FetchType;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import java.io.Serializable;
import java.util.List;
import org.junit.jupiter.api.Test;

class JpaAssociationsTest {

  static class Port {}

  @SuppressWarnings(
      "serial") // entities are usually serializable, and declare their collections by interface
  static class Route implements Serializable {
    @OneToMany(fetch = FetchType.EAGER)
    List<Port> stops = List.of();

    @ManyToOne(fetch = FetchType.LAZY)
    Port origin = new Port();

    @ManyToOne
    Port eager = new Port();

    @ManyToMany
    transient List<Port> omitted = List.of();

    List<Port> plain = List.of();
    List<String> notes = List.of();

    @ElementCollection
    List<String> getNotes() {
      return notes;
    }
  }

  static class Planner {
    @Keep
    Route last = new Route();

    List<Route> search() {
      return List.of(last);
    }
  }

  private final AllowList allowed = AllowList.of(List.of(Planner.class), List.of());
  private final Adapters adapters = new Adapters(List.of(), Planner.class.getClassLoader());

  @Test
  void mapped_collections_and_lazy_references_in_a_result_are_reported() {
    assertThat(StateTypeCheck.warnings(CalledMethods.of(Planner.class), allowed, adapters))
        .map(JpaAssociationsTest::path)
        .containsExactlyInAnyOrder(
            "result of search().stops", "result of search().origin", "result of search().notes");
  }

  @Test
  void mapped_collections_and_lazy_references_in_the_state_are_reported() {
    assertThat(StateTypeCheck.warnings(Planner.class, allowed, adapters))
        .map(JpaAssociationsTest::path)
        .containsExactlyInAnyOrder("last.stops", "last.origin", "last.notes");
  }

  private static String path(String warning) {
    return warning.substring(1, warning.indexOf('\'', 1));
  }
}
