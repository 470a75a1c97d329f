package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ActivationFailedException;
import io.supervised.AfterRestore;
import io.supervised.BeforeLastSnapshot;
import io.supervised.Child;
import io.supervised.Keep;
import io.supervised.PassivatedChild;
import io.supervised.PassivatedPage;
import io.supervised.Restart;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Passivation and failed activations, as an application sees them. */
class PassivationTest {
  private static final AtomicBoolean BROKEN = new AtomicBoolean();
  private static Application application;
  private static Supervisor supervisor;

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(), Map.of("supervised.supervisors", "paged"), Cart.class, Report.class);
    supervisor = application.supervisor();
  }

  @AfterEach
  void repair() {
    BROKEN.set(false);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static Cart cart(String name) {
    return supervisor.child(Cart.class, name).proxy();
  }

  @Test
  void passivated_children_are_paged_and_counted_but_not_listed() {
    Supervisor paged = application.supervisor().named("paged");
    List.of("a", "b", "c").forEach(name -> paged.child(Cart.class, name).proxy().buffer("tea"));
    await().atMost(SOON).until(() -> paged.countPassivatedChildren() == 3);

    PassivatedPage first = paged.passivatedChildren(null, 2);
    PassivatedPage second = paged.passivatedChildren(first.next().orElseThrow(), 2);

    assertThat(Stream.concat(first.children().stream(), second.children().stream()))
        .allMatch(child -> child.bean().equals(Optional.of("cart")))
        .extracting(PassivatedChild::name)
        .containsExactlyInAnyOrder("a", "b", "c");
    assertThat(second.next()).isEmpty();
    assertThat(paged.children()).isEmpty();
    assertThat(paged.exists("a")).isTrue();
    assertThat(paged.exists("d")).isFalse();
    assertThat(supervisor.exists("a")).isFalse();
    assertThat(paged.specOf("a")).isPresent();
    assertThat(paged.countPassivatedChildren()).isEqualTo(3);
  }

  @Test
  void a_failed_activation_keeps_the_state_that_the_last_callback_has_left() {
    cart("kept").buffer("tea");
    await().atMost(SOON).until(() -> supervisor.isPassivated("kept"));
    BROKEN.set(true);

    assertThatThrownBy(cart("kept")::restored)
        .isInstanceOf(ActivationFailedException.class)
        .hasMessageContaining("no database");

    await().atMost(SOON).until(() -> supervisor.isPassivated("kept"));
    BROKEN.set(false);
    assertThat(cart("kept").restored()).containsExactly("tea");
  }

  @Test
  void a_first_call_that_cannot_start_its_child_leaves_nothing_to_retry() {
    BROKEN.set(true);

    CompletionStage<List<String>> call = supervisor
        .child(Cart.class, "unknown")
        .within(Duration.ofHours(1))
        .callAsync(Cart::restored);

    assertThat(call)
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(ActivationFailedException.class);
    await().atMost(SOON).until(() -> !supervisor.exists("unknown"));
  }

  @Test
  void a_call_to_a_declared_child_waits_for_further_attempts_and_ends_with_the_cause() {
    BROKEN.set(true);
    supervisor.restartChild("report");
    Child<Report> report = supervisor.child(Report.class, "report");
    CompletionStage<Integer> patient = report.callAsync(Report::pages);

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThatThrownBy(() -> report.within(Duration.ofMillis(300)).run(Report::pages))
                .hasMessageContainingAll("SUPV01750", "no database"));

    BROKEN.set(false);
    assertThat(patient).succeedsWithin(SOON).isEqualTo(1);
  }

  static class NeedsDatabase {
    @PostConstruct
    void connect() {
      if (BROKEN.get()) {
        throw new IllegalStateException("no database");
      }
    }
  }

  @Supervised
  static class Report extends NeedsDatabase {
    int pages() {
      return 1;
    }
  }

  @Supervised(onDemand = true, passivateAfter = "PT1S", restart = Restart.TEMPORARY)
  static class Cart extends NeedsDatabase {
    @Keep
    private List<String> items = new ArrayList<>();

    private final List<String> buffered = new ArrayList<>();
    private List<String> restored;

    @AfterRestore
    void remember() {
      restored = List.copyOf(items);
    }

    @BeforeLastSnapshot
    void flush() {
      items.addAll(buffered);
    }

    void buffer(String item) {
      buffered.add(item);
    }

    List<String> restored() {
      return restored;
    }
  }
}
