package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Units that read entities, ask whether they exist, or query them. */
class LookupsTest extends Programs {

  public record Price(long cents) {}

  @SupervisedEntity
  public static class Tariff {
    @Keep
    private long cents;

    public void set(long price) {
      cents = price;
    }

    public void review(String pause) {
      Pause.at(pause);
    }
  }

  @ApplicationScoped
  public static class Billing {
    @Inject
    Entities<Account> accounts;

    @Inject
    Entities<Tariff> tariffs;

    @UnitOfWork
    public void bill(String tariff, String from, String to) {
      long cents = tariffs.read(tariff, Price.class).map(Price::cents).orElse(1L);
      Pause.at(tariff);
      accounts.get(from).withdraw(cents);
      accounts.get(to).deposit(cents);
    }

    @UnitOfWork
    public void billIfOffered(String tariff, String from) {
      accounts.get(from).withdraw(1);
      if (tariffs.ifExists(tariff).isPresent()) {
        Pause.at(tariff);
        accounts.get(from).withdraw(4);
      }
    }

    @UnitOfWork
    public long withdrawAndRead(String id) {
      accounts.get(id).withdraw(10);
      return read(id);
    }

    @UnitOfWork
    public void withdrawFromJointFunds(String id, String partner) {
      if (read(id) + read(partner) >= 200) {
        accounts.get(id).withdraw(10);
      }
    }

    @UnitOfWork
    public long total(String one, String other) {
      return read(one) + read(other);
    }

    private long read(String id) {
      return accounts.read(id, Account.Balance.class).orElseThrow().balance();
    }
  }

  private final String tariff = "tariff-of-" + payer;

  @BeforeEach
  void setTariff() {
    supervisor.entities(Tariff.class).get(tariff).set(5);
  }

  /** Runs a unit for each of four customers, all of which must be in the middle of their work at once. */
  private List<Long> balancesAfterOverlapping(String pauseName, Consumer<String> unit)
      throws Exception {
    List<String> ids = Stream.of("a", "b", "c", "d").map(payer::concat).toList();
    List<Future<?>> units;
    try (Pause pause = new Pause(pauseName)) {
      units = startEach(ids.size(), number -> unit.accept(ids.get(number)));
      pause.awaitArrivals(ids.size());
    }
    awaitAll(units);
    return ids.stream().map(this::balanceOf).toList();
  }

  @Test
  void a_repeated_unit_reads_a_tariff(Billing billing) throws Exception {
    inConflict(() -> billing.bill(tariff, payer, payee));
    assertMoved(5);
  }

  @Test
  void units_that_read_one_tariff_run_side_by_side(Billing billing) throws Exception {
    assertThat(balancesAfterOverlapping(tariff, id -> billing.bill(tariff, id, "shop-" + id)))
        .containsOnly(95L);
  }

  @Test
  void units_that_miss_one_tariff_run_side_by_side(Billing billing) throws Exception {
    assertThat(balancesAfterOverlapping("none", id -> billing.bill("none", id, "shop-" + id)))
        .containsOnly(99L);
  }

  @Test
  void units_that_ask_whether_one_tariff_exists_run_side_by_side(Billing billing) throws Exception {
    assertThat(balancesAfterOverlapping(tariff, id -> billing.billIfOffered(tariff, id)))
        .containsOnly(95L);
  }

  @Test
  void a_unit_reads_a_busy_entity(Billing billing) throws Exception {
    Future<?> review;
    try (Pause pause = new Pause("review")) {
      review = start(() -> supervisor.entities(Tariff.class).get(tariff).review("review"));
      pause.awaitArrivals(1);
      billing.bill(tariff, payer, payee);
    }
    resultOf(review);
    assertMoved(5);
  }

  @Test
  void a_unit_reads_its_own_change(Billing billing) {
    assertThat(billing.withdrawAndRead(payer)).isEqualTo(90);
  }

  @Test
  void concurrent_units_keep_a_limit_on_two_accounts(Billing billing) throws Exception {
    List<String> ids = List.of(payer, payee);
    awaitAll(startEach(
        8, number -> billing.withdrawFromJointFunds(ids.get(number % 2), ids.get(1 - number % 2))));
    assertThat(billing.total(payer, payee)).isEqualTo(190);
  }

  public record Visits(int visits) {}

  @SupervisedEntity
  public static class Register {
    @Keep
    private Set<String> names = new HashSet<>();

    public void add(String name) {
      names.add(name);
    }

    @ReadOnly
    public boolean has(String name) {
      return names.contains(name);
    }
  }

  @SupervisedEntity
  public static class Member {
    @Inject
    ChildContext self;

    @Inject
    Entities<Register> registers;

    @Keep
    private int visits;

    @PostConstruct
    void enrol() {
      registers.get("club").add(self.id());
    }

    public void visit() {
      visits++;
    }
  }

  @ApplicationScoped
  public static class Club {
    @Inject
    Entities<Member> members;

    @Inject
    Entities<Register> registers;

    @UnitOfWork
    public boolean isMember(String id) {
      return members.ifExists(id).isPresent();
    }

    @UnitOfWork
    public int visitsOf(String id) {
      return members.read(id, Visits.class).map(Visits::visits).orElse(0);
    }

    public boolean isEnrolled(String id) {
      return registers.get("club").has(id);
    }
  }

  @Test
  void asking_for_an_absent_entity_runs_none_of_its_code(Club club) {
    assertThat(club.isMember(payer)).isFalse();
    assertThat(club.isEnrolled(payer)).isFalse();
  }

  @Test
  void reading_an_absent_entity_runs_none_of_its_code(Club club) {
    assertThat(club.visitsOf(payer)).isZero();
    assertThat(club.isEnrolled(payer)).isFalse();
  }

  @Test
  void a_unit_finds_an_entity_that_has_registered_itself(Club club) {
    supervisor.entities(Member.class).get(payer).visit();
    assertThat(club.visitsOf(payer)).isOne();
    assertThat(club.isEnrolled(payer)).isTrue();
  }

  @SupervisedEntity
  public static class Debt {
    @Keep
    @Indexed
    private String debtor;

    @Keep
    @Indexed
    private long cents;

    @Creates
    public void open(String owner, long amount) {
      debtor = owner;
      cents += amount;
    }

    public long clear() {
      long due = cents;
      cents = 0;
      return due;
    }
  }

  @ApplicationScoped
  public static class Lender {
    @Inject
    Entities<Account> accounts;

    @Inject
    Entities<Debt> debts;

    @UnitOfWork
    public void lendOnce(String from, String to) {
      if (debts.ifExists(to).isEmpty()) {
        debts.get(to).open(to, 10);
        accounts.get(from).withdraw(10);
        accounts.get(to).deposit(10);
      }
    }

    @UnitOfWork
    public void collect(String from, String to) {
      for (String id : debts.query().equalTo("debtor", from).ids().toList()) {
        long cents = debts.get(id).clear();
        accounts.get(from).withdraw(cents);
        accounts.get(to).deposit(cents);
      }
    }

    public long owedBy(String id) {
      return debts.query().equalTo("debtor", id).sum("cents").longValueExact();
    }
  }

  @Test
  void a_repeated_unit_creates_an_absent_entity(Lender lender) throws Exception {
    inConflict(() -> lender.lendOnce(payer, payee));
    assertThat(lender.owedBy(payee)).isEqualTo(10);
    assertMoved(10);
  }

  @Test
  void only_one_of_several_units_creates_an_absent_entity(Lender lender) throws Exception {
    awaitAll(startEach(8, number -> lender.lendOnce(payer, payee)));
    assertMoved(10);
  }

  @Test
  void a_unit_changes_the_candidates_of_a_query(Lender lender) throws Exception {
    supervisor.entities(Debt.class).get("rent").open(payer, 30);
    supervisor.entities(Debt.class).get("water").open(payer, 4);
    inConflict(() -> lender.collect(payer, payee));
    assertThat(lender.owedBy(payer)).isZero();
    assertMoved(34);
  }
}
