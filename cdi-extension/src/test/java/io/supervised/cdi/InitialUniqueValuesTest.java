package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.AcceptUnsafe;
import io.supervised.AfterRestore;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unique values that no writing method has assigned. */
@Tag("proves:unique-values")
class InitialUniqueValuesTest {

  private static Application application;
  private static Office office;

  @SupervisedEntity
  static class Seat {
    @Keep
    @Indexed(unique = true)
    int number;

    void assign(int wanted) {
      number = wanted;
    }

    @Transactional
    void assignInTransaction(int wanted) {
      number = wanted;
    }

    @UnitOfWork
    void assignInUnit(int wanted) {
      number = wanted;
    }

    @ReadOnly
    int number() {
      return number;
    }
  }

  @SupervisedEntity
  static class Profile {
    @Inject
    ChildContext self;

    @Keep
    @Indexed(unique = true)
    String handle;

    @Keep
    @Indexed(unique = true)
    String alias;

    @Keep
    @Indexed(unique = true)
    UUID token = UUID.randomUUID();

    @Keep
    String nextAlias;

    @PostConstruct
    void init() {
      handle = self.id().toLowerCase(Locale.ROOT);
    }

    @AfterRestore
    void restored() {
      if (nextAlias != null) {
        alias = nextAlias;
      }
    }

    void aliasAtRestart(String wanted) {
      nextAlias = wanted;
    }

    void register() {}

    @ReadOnly
    UUID token() {
      return token;
    }

    @ReadOnly
    @AcceptUnsafe("SUPV08641")
    String aliasOr(String fallback) {
      if (alias == null) {
        alias = fallback;
      }
      return alias;
    }
  }

  @ApplicationScoped
  static class Office {
    @Inject
    Office self;

    public void run(Runnable work) {
      NamedCode.pass(work, self::repeat);
    }

    @UnitOfWork
    public void repeat(Runnable work) {
      work.run();
    }
  }

  private final Entities<Seat> seats = application.supervisor().entities(Seat.class);
  private final Entities<Profile> profiles = application.supervisor().entities(Profile.class);

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of("supervised.segments", "4"),
        List.of(new TransactionExtension()),
        Seat.class,
        Profile.class,
        Office.class);
    office = application.get(Office.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static void assertDuplicate(Runnable call) {
    assertThatThrownBy(call::run).hasMessageStartingWith("SUPV08270");
    assertThatThrownBy(() -> office.run(call)).hasMessageStartingWith("SUPV08270");
  }

  @Test
  void zero_has_one_owner_and_is_not_taken_by_reads_or_failed_calls() {
    seats.get("one").assign(1);
    assertDuplicate(() -> seats.get("failed").assign(1));
    assertThat(seats.get("read").number()).isZero();
    office.run(() -> assertThat(seats.get("read in unit").number()).isZero());
    application.supervisor().restartChild("seat/failed");
    office.run(() -> seats.get("zero").assign(0));

    for (String id : List.of("failed", "read", "read in unit", "new")) {
      assertDuplicate(() -> seats.get(id).assign(0));
      assertDuplicate(() -> seats.get(id).assignInUnit(0));
      assertThat(seats.get(id).number()).isZero();
    }
    seats.get("new").assignInTransaction(2);
    assertThat(seats.query().equalTo("number", 0).ids()).containsExactly("zero");

    seats.get("zero").assign(3);
    seats.get("read").assignInUnit(0);
    assertThat(seats.query().equalTo("number", 0).ids()).containsExactly("read");
  }

  @Test
  void a_value_from_the_construction_is_checked_by_any_first_call() {
    UUID token = profiles.get("Tea").token();
    assertDuplicate(profiles.get("TEA")::register);
    assertDuplicate(profiles.get("teA")::token);
    assertThat(profiles.query().equalTo("handle", "tea").ids()).containsExactly("Tea");
    assertThat(profiles.query().equalTo("token", token).ids()).containsExactly("Tea");
  }

  @Test
  void a_value_from_a_getter_is_checked_and_committed() {
    Stream.of("a", "b", "c").forEach(id -> profiles.get(id).register());
    profiles.get("a").aliasOr("lazy");
    assertDuplicate(() -> profiles.get("b").aliasOr("lazy"));
    office.run(() -> assertThat(profiles.get("b").aliasOr("joined")).isEqualTo("joined"));
    assertDuplicate(() -> profiles.get("c").aliasOr("joined"));
  }

  @Test
  void a_value_from_a_restore_callback_is_checked() {
    for (String id : List.of("first", "second")) {
      profiles.get(id).aliasAtRestart("restored");
      application.supervisor().restartChild("profile/" + id);
    }
    profiles.get("first").register();
    assertDuplicate(profiles.get("second")::register);
    assertThat(profiles.query().equalTo("alias", "restored").ids()).containsExactly("first");
    assertThat(profiles.query().equalTo("handle", "second").count()).isOne();
  }
}
