package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.AcceptUnsafe;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.cdi.NamedCode;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Lookups keep the results that they had before they joined units of work. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class LookupLimitsTest {

  /** Whether the lookups take locks, as they do after failed checks. */
  @Parameter
  boolean locks;

  @SupervisedEntity(passivateAfter = "1s", expireAfter = "1h")
  static class Hold {
    @Keep
    int seats;

    int add() {
      return ++seats;
    }
  }

  @ApplicationScoped
  static class Desk {
    @Inject
    Desk self;

    public void run(Runnable body) {
      NamedCode.pass(body, self::repeat);
    }

    @UnitOfWork
    @AcceptUnsafe("SUPV08250")
    public void repeat(Runnable body) {
      body.run();
    }
  }

  private Application node;
  private Entities<Hold> holds;

  @BeforeEach
  void start() {
    node = Application.start(
        TestPorts.draw(),
        Map.of("supervised.segments", "4"),
        Hold.class,
        Desk.class,
        FailedChecks.Decoy.class);
    holds = node.supervisor().entities(Hold.class);
  }

  private void inUnit(Runnable body) {
    node.get(Desk.class).run(locks ? FailedChecks.before(node, body) : body);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void lookups_do_not_count_towards_the_limit_of_calls() {
    int count = UnitOfWork.MAX_ENTITIES + 10;
    IntStream.range(0, count).forEach(id -> holds.get(id).add());
    inUnit(() -> {
      assertThat(IntStream.range(0, count)).allMatch(id -> holds.ifExists(id).isPresent());
      assertThat(holds.ifExists("absent")).isEmpty();
      holds.get("last").add();
    });
    assertThat(holds.ids()).hasSize(count + 1).contains("last");
  }

  @Test
  void a_lookup_does_not_delay_the_expiry_but_a_call_does() {
    Stream.of("looked up", "called").forEach(id -> holds.get(id).add());
    passivateAndSkip(40);
    inUnit(() -> {
      assertThat(holds.ifExists("looked up")).isPresent();
      holds.get("called").add();
    });
    passivateAndSkip(80);
    inUnit(() -> {
      assertThat(holds.ifExists("looked up")).isEmpty();
      assertThat(holds.ifExists("called")).isPresent();
    });
  }

  private void passivateAndSkip(int minutes) {
    await().atMost(SOON).until(() -> node.supervisor().countPassivatedChildren() == 2);
    DeliveryControl.probe(node.supervisor())
        .orElseThrow()
        .useClock(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(minutes)));
  }
}
