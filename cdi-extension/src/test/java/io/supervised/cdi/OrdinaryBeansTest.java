package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.Supervised;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What CDI promises of any bean holds for supervised ones. */
class OrdinaryBeansTest {

  private static Application application;

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(),
        List.of(new Supervising()),
        Mailer.class,
        Mock.class,
        Printer.class,
        Paper.class,
        Clock.class,
        Visit.class,
        Desk.class);
  }

  @AfterAll
  static void end() {
    application.close();
  }

  @Test
  void what_an_alternative_replaces_has_no_child() {
    Desk desk = application.get(Desk.class);
    assertThat(desk.mailer.send()).isEqualTo("noted");
    assertThat(desk.child.call(Mailer::send)).isEqualTo("noted");
    assertThat(desk.printer.print()).isEqualTo("on paper");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(application.supervisor().localChildren())
            .containsExactlyInAnyOrder("mailer", "clock"));
  }

  @Test
  void a_class_to_which_an_extension_adds_the_annotation_is_supervised() {
    assertThat(application.get(Clock.class)).hasToString("stub of clock");
    assertThat(application.get(Clock.class).tick()).isEqualTo("tick");
  }

  /** {@link Visit} would have stopped the deployment. */
  @Test
  void a_bean_of_a_session_may_have_a_child_whose_class_is_not_serializable() throws IOException {
    Desk desk = application.get(Desk.class);
    try (ObjectOutputStream out = new ObjectOutputStream(new ByteArrayOutputStream())) {
      out.writeObject(desk.mailer);
    }
  }

  @Supervised
  static class Mailer {
    private String last = "none";

    String send() {
      last = "sent";
      return last;
    }
  }

  /** Has the name of what it replaces, so that it is also found by that. */
  @Supervised(name = "mailer")
  @Alternative
  @Priority(1)
  static class Mock extends Mailer {
    @Override
    String send() {
      return "noted";
    }
  }

  @Supervised
  static class Printer {
    String print() {
      return "printed";
    }
  }

  /** An alternative that is not supervised itself. */
  @Dependent
  @Alternative
  @Priority(1)
  static class Paper extends Printer {
    @Override
    String print() {
      return "on paper";
    }
  }

  /** Of a library that knows nothing of supervisors. */
  @Dependent
  static class Clock {
    String tick() {
      return "tick";
    }
  }

  static class Supervising implements Extension {
    void add(@Observes ProcessAnnotatedType<Clock> event) {
      event.configureAnnotatedType().add(Mailer.class.getAnnotation(Supervised.class));
    }
  }

  @SessionScoped
  static class Visit implements Serializable {
    private static final long serialVersionUID = 1L;

    @Inject
    @SuppressWarnings("serial") // its stub is
    Mailer mailer;
  }

  @Dependent
  static class Desk {
    @Inject
    Mailer mailer;

    @Inject
    Child<Mailer> child;

    @Inject
    Printer printer;
  }
}
