package io.supervised.cdi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.AcceptUnsafe;
import io.supervised.Entities;
import io.supervised.IdempotencyConflictException;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.cdi.NamedCode;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A keyed unit is replayed as a whole, runs as a whole, or fails. */
@Tag("proves:units")
class KeysOfUnitsTest {

  private static Application application;

  private final String key = UUID.randomUUID().toString();
  private final Entities<Account> accounts = application.supervisor().entities(Account.class);
  private final Units units = application.get(Units.class);
  private final Shop shop = application.get(Shop.class);
  private final Account buyer = accounts.get("buyer " + key);
  private final Account seller = accounts.get("seller " + key);
  private final Account other = accounts.get("other " + key);

  record Wish(String row, int price) {}

  record Ticket(int seat) {}

  @SupervisedEntity
  static class Account {
    @Keep
    int cents;

    void add(int amount) {
      cents += amount;
    }

    void addOnce(@IdempotencyKey String key, int amount) {
      cents += amount;
    }

    @UnitOfWork
    void pay(@IdempotencyKey String key, Account to, int lines) {
      cents -= lines;
      IntStream.range(0, lines).forEach(line -> to.addOnce(key, 1));
    }

    @ReadOnly
    int cents() {
      return cents;
    }
  }

  @ApplicationScoped
  static class Shop {
    @Inject
    Entities<Account> seats;

    @UnitOfWork
    public Ticket buyNextSeat(@IdempotencyKey String key, Wish wish) {
      int seat = 1;
      while (seats.ifExists(wish.row() + seat).isPresent()) {
        seat++;
      }
      seats.get(wish.row() + seat).add(wish.price());
      if (wish.price() < 0) {
        throw new IllegalArgumentException("negative");
      }
      return new Ticket(seat);
    }

    @UnitOfWork
    public void credit(@IdempotencyKey String key, String account, int amount) {
      seats.get(account).add(amount);
    }
  }

  @ApplicationScoped
  static class Units {
    @Inject
    Units self;

    public void run(Runnable body) {
      NamedCode.pass(body, self::repeat);
    }

    @UnitOfWork
    @AcceptUnsafe("SUPV08253")
    public void accept(Runnable body) {
      body.run();
    }

    @UnitOfWork
    public void repeat(Runnable body) {
      body.run();
    }
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(
            "supervised.segments",
            "4",
            "supervised.admin.port",
            String.valueOf(TestPorts.draw()),
            "supervised.admin.token",
            BackupCluster.TOKEN),
        Account.class,
        Shop.class,
        Units.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private void transfer(String with, Account to) {
    buyer.addOnce(with, -1);
    to.addOnce(with, 1);
  }

  private static void assertConflict(String message, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOf(IdempotencyConflictException.class)
        .hasMessageStartingWith(message);
  }

  private List<Integer> balances() {
    return List.of(buyer.cents(), seller.cents(), other.cents());
  }

  @Test
  void a_bean_replays_its_result_although_it_would_now_choose_another_entity() {
    Wish wish = new Wish(key, 10);
    assertThatThrownBy(() -> shop.buyNextSeat(key, new Wish(key, -1))).hasMessage("negative");
    assertThat(Stream.generate(() -> CompletableFuture.supplyAsync(
                () -> shop.buyNextSeat(key, wish), task -> new Thread(task).start()))
            .limit(4)
            .toList())
        .map(CompletableFuture::join)
        .containsOnly(new Ticket(1));
    units.run(() -> assertThat(shop.buyNextSeat(key, wish)).isEqualTo(new Ticket(1)));
    assertConflict("SUPV07049", () -> shop.buyNextSeat(key, new Wish(key, 11)));
    assertThatThrownBy(() -> shop.buyNextSeat(null, wish)).hasMessageStartingWith("SUPV07082");
    assertThat(shop.buyNextSeat(key + "next", wish)).isEqualTo(new Ticket(2));
  }

  @Test
  void a_key_that_is_passed_to_one_entity_twice_fails_the_unit() {
    assertConflict(
        "SUPV08252",
        () -> units.run(() -> {
          buyer.addOnce(key, -2);
          seller.addOnce(key, 1);
          seller.addOnce(key, 1);
        }));
    assertConflict("SUPV08252", () -> buyer.pay(key, seller, 2));
    assertConflict("SUPV08252", () -> units.run(() -> buyer.pay(key, seller, 2)));
    assertThat(balances()).containsOnly(0);
  }

  @Test
  void a_repetition_with_another_payee_or_payer_fails() {
    units.run(() -> transfer(key, seller));
    units.run(() -> transfer(key, seller));
    assertConflict("SUPV08252", () -> units.run(() -> transfer(key, other)));
    assertConflict("SUPV08252", () -> other.pay(key, seller, 1));
    assertThat(balances()).containsExactly(-1, 1, 0);
  }

  @Test
  void a_repetition_of_whole_units_can_add_entities() {
    Account last = accounts.get("last " + key);
    units.run(() -> transfer(key, seller));
    units.run(() -> {
      other.addOnce(key, 5);
      transfer(key, seller);
    });
    assertConflict(
        "SUPV08252",
        () -> units.run(() -> {
          other.addOnce(key, 5);
          transfer(key, last);
        }));
    units.run(() -> {
      transfer(key, seller);
      Stream.of(other, last).forEach(each -> each.addOnce(key, 5));
    });

    assertThat(balances()).containsExactly(-1, 1, 5);
    assertThat(last.cents()).isEqualTo(5);
  }

  @Test
  void a_batch_that_skips_whole_transfers_must_accept_that() {
    units.run(() -> transfer("first", seller));
    Runnable batch = () -> {
      Stream.of("first", "second", "second").forEach(each -> transfer(each, seller));
      Stream.of("third", "third").forEach(each -> buyer.pay(each, other, 1));
    };
    assertConflict("SUPV08253", () -> units.run(batch));
    units.accept(batch);
    assertThat(balances()).containsExactly(-3, 2, 1);
  }

  @Test
  void a_restore_forgets_the_keys_of_the_units_that_it_undoes(@TempDir Path folder) {
    Path backup = folder.resolve("backup");
    shop.credit(key + " saved", key, 1_000);
    BackupCluster.command(application.supervisor(), 0, "backup", backup);
    Runnable later = () -> IntStream.range(0, 10).forEach(each -> shop.credit(key + each, key, 1));
    later.run();

    BackupCluster.command(application.supervisor(), 0, "restore", backup, "--replace");

    shop.credit(key + " saved", key, 1_000);
    assertThat(accounts.get(key).cents()).isEqualTo(1_000);
    later.run();
    later.run();
    assertThat(accounts.get(key).cents()).isEqualTo(1_010);
  }

  /** Commit ca03d4b8 has written this id and outcome. */
  @Test
  void a_stored_key_is_replayed() {
    byte[] result = HexFormat.of()
        .parseHex("41d9d9f7830282d8184b840060816576616c75658082d818583f84007834696f2e73757065727669"
            + "7365642e6364692e7472616e73616374696f6e2e4b6579734f66556e69747354657374245469636b"
            + "65748164736561748001bf66756e6971756540ff");
    application
        .supervisor()
        .entities(UnitReceipt.class)
        .get("b1a96cbb7fd16cb9-a3b3835a-0cc2-6f63-74ea-4e9944893565")
        .store(new UnitReceipt.Outcome(-7401721630698657927L, result));

    assertThat(shop.buyNextSeat("stored", new Wish("row", 7))).isEqualTo(new Ticket(1));
    assertThat(accounts.ifExists("row1")).isEmpty();
  }
}
