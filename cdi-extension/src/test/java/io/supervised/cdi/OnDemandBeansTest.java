package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.cdi.definition.AnnotatedPolicy;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.testing.TestPorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Beans whose children start when they are called. */
@Tag("slow")
class OnDemandBeansTest {

  private static final int PORT = TestPorts.draw();

  @Supervised(onDemand = true, passivateAfter = "PT1S")
  static class Note {
    @Keep
    private int lines;

    int add() {
      lines++;
      return lines;
    }
  }

  @Test
  void a_child_sleeps_when_nobody_uses_it_and_wakes_with_its_state() {
    try (Application one = Application.start(PORT, Map.of(), Note.class)) {
      for (int line = 1; line <= 2; line++) {
        assertThat(one.supervisor()
                .child(Note.class, "monday")
                .<Integer, RuntimeException>call(Note::add))
            .isEqualTo(line);
        await().atMost(SOON).until(() -> one.supervisor().countChildren() == 0);
      }
    }
  }

  @Supervised(onDemand = true, maxActive = 2)
  static class Page extends Note {}

  @Test
  void of_too_many_children_those_sleep_that_were_used_least_recently() {
    try (Application one = Application.start(PORT, Map.of(), Page.class)) {
      List.of("first", "second", "first", "third").forEach(name -> write(one, name));
      await().atMost(SOON).until(() -> one.supervisor().countChildren() == 2);
      assertThat(one.supervisor().localChildren()).containsExactly("first", "third");
      assertThat(write(one, "second")).isEqualTo(2);
    }
  }

  @Test
  void the_default_pattern_matches_a_name_with_a_line_separator() {
    OnDemand rules = AnnotatedPolicy.of(
            Page.class.getAnnotation(Supervised.class), key -> Optional.empty(), objection -> {})
        .onDemand()
        .orElseThrow();
    assertThat("a\u2028b").matches(rules.names());
  }

  private static int write(Application application, String page) {
    return application.supervisor().child(Page.class, page).call(Page::add);
  }

  @Supervised(onDemand = true, passivateAfter = "PT1S")
  static class Forgetful {}

  @Test
  void who_sleeps_has_a_state_to_wake_with() {
    assertThatThrownBy(() -> Application.start(PORT, Map.of(), Forgetful.class))
        .hasMessageContaining("SUPV00101")
        .hasMessageContainingAll("passivateAfter", "@Keep");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Several   | remove one",
        "OddNames  | regular expression",
        "TooSoon   | expireAfter 'PT0.1S'",
        "BothWays  | has both expireAfter and passivateAfter",
        "Limited   | has both expireAfter and maxActive",
        "NoneAwake | has maxActive = 0",
        "NotCalled | but not onDemand"
      })
  void what_can_not_be_is_said(String type, String objection) throws ClassNotFoundException {
    List<String> objections = new ArrayList<>();
    Class<?> bean = Class.forName(OnDemandBeansTest.class.getName() + "$" + type);
    AnnotatedPolicy.of(
        bean.getAnnotation(Supervised.class), key -> Optional.empty(), objections::add);
    assertThat(objections).singleElement().asString().contains(objection);
  }

  @Supervised(onDemand = true, instances = 2)
  static class Several {}

  @Supervised(onDemand = true, names = "[")
  static class OddNames {}

  @Supervised(onDemand = true, expireAfter = "PT0.1S")
  static class TooSoon {}

  @Supervised(onDemand = true, expireAfter = "PT1S", passivateAfter = "PT1S")
  static class BothWays {}

  @Supervised(onDemand = true, expireAfter = "PT1S", maxActive = 9)
  static class Limited {}

  @Supervised(onDemand = true, maxActive = 0)
  static class NoneAwake {}

  @Supervised(expireAfter = "PT1S")
  static class NotCalled {}
}
