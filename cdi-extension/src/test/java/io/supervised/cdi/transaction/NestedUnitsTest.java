package io.supervised.cdi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A unit calls another {@code @UnitOfWork} method, and catches its exception. */
class NestedUnitsTest {

  private static Application application;
  private static Entities<Account> accounts;
  private static Units units;

  /** The body of the outer unit. It gets the running instance, or a stub in an ordinary bean. */
  private static volatile Consumer<Account> outer;

  private final String id = UUID.randomUUID().toString();
  private final Account own = accounts.get(id);
  private final Account other = accounts.get("other " + id);

  enum Catcher {
    BEAN,
    COORDINATOR,
    PARTICIPANT
  }

  record Announcement() {}

  @SupervisedEntity(expireAfter = "30d")
  static class Account {
    @Inject
    @ClusterWide
    Event<Announcement> events;

    @Keep
    int cents;

    @UnitOfWork
    void coordinate() {
      outer.accept(this);
    }

    void participate() {
      outer.accept(this);
    }

    void add(int amount) {
      cents += amount;
    }

    void announce() {
      events.fire(new Announcement());
    }

    @ReadOnly
    void addTo(String account, int amount) {
      accounts.get(account).add(amount);
    }

    int cents() {
      return cents;
    }
  }

  @SupervisedEntity
  static class Ticket {
    @Keep
    boolean used;

    @Creates
    void issue() {}
  }

  /** Weld intercepts only the public methods of a bean that calls itself through its proxy. */
  @ApplicationScoped
  static class Units {
    @UnitOfWork
    public void run(Runnable body) {
      body.run();
    }

    @UnitOfWork
    public void call(Callable<?> body) throws Exception {
      body.call();
    }
  }

  @BeforeAll
  static void start() {
    application =
        Application.start(TestPorts.draw(), Map.of(), Account.class, Ticket.class, Units.class);
    accounts = application.supervisor().entities(Account.class);
    units = application.get(Units.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  /** Credits the own account, runs a nested unit that throws after the given part, and catches that. */
  private void runAndCatch(Catcher catcher, Consumer<Account> part) {
    outer = account -> {
      account.add(1);
      assertThatThrownBy(() -> units.run(() -> {
            part.accept(account);
            throw new IllegalStateException("overdrawn");
          }))
          .hasMessage("overdrawn");
    };
    switch (catcher) {
      case BEAN -> units.run(() -> outer.accept(own));
      case COORDINATOR -> own.coordinate();
      case PARTICIPANT -> units.run(own::participate);
    }
  }

  private void assertRolledBack(Catcher catcher, Consumer<Account> part) {
    assertThatThrownBy(() -> runAndCatch(catcher, part)).hasMessage("overdrawn");
    assertThat(own.cents()).isZero();
    assertThat(other.cents()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void a_change_of_another_entity_fails_the_whole_unit(Catcher catcher) {
    assertRolledBack(catcher, account -> other.add(-10));
  }

  @ParameterizedTest
  @EnumSource
  void a_change_through_an_unchanged_entity_fails_the_whole_unit(Catcher catcher) {
    assertRolledBack(catcher, account -> accounts.get("broker").addTo("other " + id, -10));
  }

  @ParameterizedTest
  @EnumSource
  void a_change_of_the_calling_entity_fails_the_whole_unit(Catcher catcher) {
    assertRolledBack(catcher, account -> account.add(-1));
  }

  @ParameterizedTest
  @EnumSource
  void an_event_fails_the_whole_unit(Catcher catcher) {
    assertRolledBack(catcher, Account::announce);
  }

  @ParameterizedTest
  @EnumSource
  void a_creation_fails_the_whole_unit(Catcher catcher) {
    Entities<Ticket> tickets = application.supervisor().entities(Ticket.class);
    assertRolledBack(catcher, account -> tickets.get(id).issue());
    assertThat(tickets.ifExists(id)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void a_refusal_before_any_change_can_be_caught(Catcher catcher) {
    runAndCatch(catcher, account -> assertThat(account.cents() + other.cents()).isOne());
    assertThat(own.cents()).isOne();
  }

  @Test
  void a_checked_exception_is_the_cause_of_the_rollback() {
    assertThatThrownBy(() -> units.run(() -> assertThatThrownBy(() -> units.call(() -> {
              own.add(-10);
              throw new IOException();
            }))
            .isInstanceOf(IOException.class)))
        .hasMessageContaining("SUPV08203")
        .hasCauseInstanceOf(IOException.class);
    assertThat(own.cents()).isZero();
  }
}
