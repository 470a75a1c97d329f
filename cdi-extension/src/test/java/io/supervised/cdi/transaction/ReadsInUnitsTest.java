package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.AcceptUnsafe;
import io.supervised.ActivationFailedException;
import io.supervised.CallDeniedException;
import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.StateUnavailableException;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.cdi.NamedCode;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lookups, queries and durable events in units of work, on two nodes. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:units")
class ReadsInUnitsTest {

  private static final Map<String, Consumer<Account>> BODIES = new ConcurrentHashMap<>();
  private static final List<String> OBSERVED = new CopyOnWriteArrayList<>();
  private static final Map<String, HostedChild> STARTED = new ConcurrentHashMap<>();
  private static final Map<String, RuntimeException> START_FAILURES = new ConcurrentHashMap<>();
  private static Application peer;
  private static Application node;

  private final String id = UUID.randomUUID().toString();
  private final Entities<Account> accounts = node.supervisor().entities(Account.class);
  private final Bank bank = node.get(Bank.class);

  record Balance(int cents) {}

  record Booked(String text) {}

  @SupervisedEntity
  static class Account {
    @Inject
    Entities<Account> accounts;

    @Inject
    ChildContext self;

    @Keep
    @Indexed
    int cents;

    @PostConstruct
    void init() {
      STARTED.put(self.id(), (HostedChild) self);
      RuntimeException failure = START_FAILURES.get(self.id());
      if (failure != null) {
        throw failure;
      }
    }

    @Creates
    void open(int amount) {
      assertThat(accounts.ifExists(self.id())).isEmpty();
      cents = amount;
    }

    void add(int amount) {
      cents += amount;
    }

    void close() {
      accounts.delete(self.id());
    }

    @UnitOfWork
    void run(String body) {
      BODIES.get(body).accept(this);
    }
  }

  @RolesAllowed("keeper")
  @SupervisedEntity
  static class Vault {
    @Keep
    @Indexed
    int cents;

    @PermitAll
    void add(int amount) {
      cents += amount;
    }
  }

  @ApplicationScoped
  static class Bank {
    @Inject
    @Durable
    Event<Booked> booked;

    @Inject
    Bank self;

    public void run(Runnable body) {
      NamedCode.pass(body, self::repeat);
    }

    @UnitOfWork
    public void repeat(Runnable body) {
      body.run();
    }

    public void runAccepting(Runnable body) {
      NamedCode.pass(body, self::repeatAccepting);
    }

    @UnitOfWork
    @AcceptUnsafe({"SUPV08250", "SUPV08251"})
    public void repeatAccepting(Runnable body) {
      body.run();
    }

    @UnitOfWork
    public void book(String text, Runnable body) {
      booked.fire(new Booked(text));
      body.run();
    }

    void onBooked(@Observes @Durable Booked event) {
      OBSERVED.add(event.text());
    }

    void onEnded(@Observes @Durable EntityEnded event) {
      OBSERVED.add("ended " + event.id());
    }
  }

  @BeforeAll
  static void start() {
    int port = TestPorts.draw();
    peer = start(port, "peer");
    node = start(port, "node");
    await().atMost(SOON).until(node.supervisor()::isBalanced);
  }

  private static Application start(int port, String name) {
    return Application.start(
        port,
        Map.of("supervised.node.name", name, "supervised.segments", "4"),
        Account.class,
        Vault.class,
        Bank.class,
        FailedChecks.Decoy.class);
  }

  @AfterAll
  static void stop() {
    node.close();
    peer.close();
  }

  @Test
  void lookups_see_the_creations_changes_and_deletions_of_their_unit() {
    bank.run(() -> {
      for (int item = 0; item < 3; item++) {
        accounts
            .ifExists(id)
            .ifPresentOrElse(found -> found.add(1), () -> accounts.get(id).open(1));
      }
      assertThat(accounts.read(id, Balance.class)).contains(new Balance(3));
    });
    assertThatThrownBy(() -> bank.run(() -> {
          accounts.get(id).close();
          assertThat(accounts.ifExists(id)).isEmpty();
          assertThat(accounts.read(id, Balance.class)).isEmpty();
          accounts.get(id).add(1);
        }))
        .isInstanceOf(NoSuchChildException.class)
        .hasMessageStartingWith("SUPV08255");
    assertThat(accounts.read(id, Balance.class)).contains(new Balance(3));
  }

  @Test
  void an_entity_reads_its_own_changes() {
    accounts.get(id).open(1);
    BODIES.put(id, own -> {
      own.cents++;
      assertThat(own.accounts.read(id, Balance.class)).contains(new Balance(own.cents));
    });
    accounts.get(id).run(id);
    bank.run(() -> accounts.get(id).run(id));
  }

  @Test
  void a_lookup_creates_nothing_and_needs_the_role_of_the_class() {
    Entities<Vault> vaults = node.supervisor().entities(Vault.class);
    assertThatThrownBy(() -> bank.run(() -> vaults.read(id, Balance.class)))
        .isInstanceOf(CallDeniedException.class);
    asKeeper(() -> lookUp(vaults));
  }

  private static void asKeeper(Runnable block) {
    node.get(CallerIdentity.class).runAs("ada", Set.of("keeper"), block::run);
  }

  private void lookUp(Entities<Vault> vaults) {
    bank.run(() -> assertThat(vaults.ifExists("absent alone")).isEmpty());
    bank.run(() -> {
      assertThat(vaults.ifExists("absent coordinator")).isEmpty();
      assertThat(vaults.read("absent participant", Balance.class)).isEmpty();
      vaults.get(id).add(1);
      assertThat(vaults.read(id, Balance.class)).contains(new Balance(1));
    });
    assertThat(vaults.ids()).containsExactly(id);
    assertThat(vaults.query().ids()).containsExactly(id);
    assertThat(vaults.ifExists("absent coordinator")).isEmpty();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(node.supervisor().children())
            .noneMatch(child -> child.name().contains("absent")));
    assertThat(OBSERVED).noneMatch(event -> event.contains("absent"));
  }

  @Test
  void a_lookup_does_not_construct_an_absent_entity() {
    accounts.get(id).open(0);
    Runnable body = () -> {
      accounts.get(id).add(1);
      assertThat(accounts.ifExists(id + "x")).isEmpty();
    };
    bank.run(body);
    bank.run(FailedChecks.before(node, body));
    assertThat(STARTED).doesNotContainKey(id + "x");
    assertThat(accounts.ifExists(id + "x")).isEmpty();
    accounts.get(id + "x").open(2);
    assertThat(OBSERVED).doesNotContain("ended " + id + "x");
  }

  @Test
  void rivals_that_each_look_for_all_others_create_one_entity() {
    List<String> ids = IntStream.range(0, 4).mapToObj(at -> id + at).toList();
    ids.stream()
        .map(own -> CompletableFuture.runAsync(
            () -> bank.run(() -> {
              if (ids.stream().allMatch(each -> accounts.ifExists(each).isEmpty())) {
                accounts.get(own).open(1);
              }
            }),
            task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
    assertThat(accounts.ids().filter(ids::contains)).hasSize(1);
  }

  @Test
  void a_lookup_that_cannot_join_is_refused_unless_accepted() {
    Entities<Account> others = peer.supervisor().entities(Account.class);
    String invalid = unstartable(new IllegalArgumentException("no account number"));
    peer.get(Bank.class).runAccepting(FailedChecks.before(peer, () -> {
      assertThat(others.ifExists(invalid)).isPresent();
      others.get(id).open(1);
    }));

    assertThatThrownBy(() -> bank.run(FailedChecks.before(node, () -> {
          accounts.get(id).add(1);
          assertThatThrownBy(() -> accounts.ifExists(invalid)).hasMessageStartingWith("SUPV08250");
        })))
        .hasMessageStartingWith("SUPV08250");
    assertThat(accounts.read(id, Balance.class)).contains(new Balance(1));
  }

  @Test
  void a_lookup_does_not_give_up_its_lock_because_of_an_outage() {
    Entities<Account> others = peer.supervisor().entities(Account.class);
    String unavailable = unstartable(new StateUnavailableException("the store is down"));

    assertThatThrownBy(() -> peer.get(Bank.class).runAccepting(FailedChecks.before(peer, () -> {
          others.get(id).open(1);
          others.ifExists(unavailable);
        })))
        .isInstanceOf(ActivationFailedException.class);
    assertThat(others.ifExists(id)).isEmpty();
  }

  /** Returns the id of an account that exists, is not active, and throws this when it starts. */
  private String unstartable(RuntimeException failure) {
    String broken = id + " broken";
    accounts.get(broken).open(0);
    START_FAILURES.put(broken, failure);
    HostedChild active = STARTED.get(broken);
    active.endForReload();
    await().atMost(SOON).until(() -> !active.isActive());
    return broken;
  }

  @Test
  void a_query_after_a_change_of_its_type_is_refused_unless_accepted() {
    accounts.get(id).open(0);
    BODIES.put(id, own -> own.accounts.query().sum("cents"));
    BODIES.put(id + "own", own -> {
      own.cents++;
      own.accounts.count();
    });
    for (Runnable query : List.<Runnable>of(
        () -> accounts.query().count(),
        accounts::count,
        () -> accounts.ids(null, 1),
        () -> accounts.get(id).run(id))) {
      bank.run(() -> {
        query.run();
        accounts.get(id).add(1);
        asKeeper(node.supervisor().entities(Vault.class)::count);
      });
      assertThatThrownBy(() -> bank.run(() -> {
            accounts.get(id).add(100);
            query.run();
          }))
          .hasMessageStartingWith("SUPV08251");
    }
    assertThatThrownBy(() -> bank.run(() -> accounts.get(id).run(id + "own")))
        .hasMessageStartingWith("SUPV08251");

    Entities<Account> others = peer.supervisor().entities(Account.class);
    peer.get(Bank.class).runAccepting(() -> {
      others.get(id).add(1);
      others.count();
    });

    assertThat(accounts.read(id, Balance.class)).contains(new Balance(5));
  }

  @Test
  void the_durable_event_of_an_ordinary_bean_commits_with_its_unit() {
    accounts.get(id).open(0);
    assertThatThrownBy(() -> bank.book("undone", () -> {
          accounts.get(id).add(1);
          accounts.get("missing").add(1);
        }))
        .isInstanceOf(NoSuchChildException.class);
    assertThatThrownBy(() -> bank.book("alone", () -> {})).hasMessageStartingWith("SUPV08254");
    bank.book("by the coordinator", () -> accounts.get(id).add(1));
    bank.book("by a participant", () -> {
      accounts.ifExists("missing");
      accounts.get(id).add(1);
    });
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(OBSERVED).containsExactly("by the coordinator", "by a participant"));
  }
}
