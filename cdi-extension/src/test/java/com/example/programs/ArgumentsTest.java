package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Entities;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.Reader;
import java.io.StringReader;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Units whose arguments are mutable, large, or shared with other threads. */
class ArgumentsTest extends Programs {

  public static class Batch {
    final List<Line> lines = new ArrayList<>();
    final List<String> remarks = new ArrayList<>();
    final AtomicInteger progress = new AtomicInteger();
    List<String> history = List.of();
    Reader source;
    long fee = 2;

    Line add(String from, String to) {
      Line line = new Line(this, from, to);
      lines.add(line);
      return line;
    }
  }

  public static class Line {
    final Batch batch;
    final String from;
    final String to;
    long cents = 10;
    boolean booked;

    Line(Batch batch, String from, String to) {
      this.batch = batch;
      this.from = from;
      this.to = to;
    }
  }

  @ApplicationScoped
  public static class Importer {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork(repeat = false)
    public void book(Line line) {
      move(line, line.cents);
    }

    @UnitOfWork(repeat = false)
    public void bookWithFee(Line line) {
      move(line, line.cents + line.batch.fee);
    }

    @UnitOfWork(repeat = false)
    public void bookAndMark(Line line) {
      move(line, line.cents);
      line.booked = true;
    }

    @UnitOfWork
    public void bookWithDiscount(Line line) {
      line.cents--;
      move(line, line.cents);
    }

    @UnitOfWork
    public void bookRest(Batch batch) {
      batch.lines.stream().filter(line -> !line.booked).forEach(line -> {
        line.booked = true;
        move(line, line.cents);
      });
    }

    private void move(Line line, long cents) {
      accounts.get(line.from).withdraw(cents);
      accounts.get(line.to).deposit(cents);
    }
  }

  private final Batch batch = new Batch();
  private final Line line = batch.add(payer, payee);

  @Test
  void another_thread_marks_another_line_of_the_batch(Importer importer) throws Exception {
    Line other = batch.add(payer, payee);
    waitingInConflict(() -> importer.book(line), () -> other.booked = true);
    assertThat(other.booked).isTrue();
    assertMoved(10);
  }

  @Test
  void a_unit_marks_its_own_line_while_another_thread_marks_another(Importer importer)
      throws Exception {
    Line other = batch.add(payer, payee);
    waitingInConflict(() -> importer.bookAndMark(line), () -> other.booked = true);
    assertThat(batch.lines).allMatch(each -> each.booked);
    assertMoved(10);
  }

  @Test
  void another_thread_adds_a_remark_under_a_lock(Importer importer) throws Exception {
    waitingInConflict(() -> importer.book(line), () -> {
      synchronized (batch) {
        batch.remarks.add("checked");
      }
    });
    assertThat(batch.remarks).containsExactly("checked");
    assertMoved(10);
  }

  @Test
  void a_batch_grows_while_a_unit_reads_its_fee(Importer importer) throws Exception {
    waitingInConflict(() -> importer.bookWithFee(line), () -> batch.add(payer, payee));
    assertThat(batch.lines).hasSize(2);
    assertMoved(12);
  }

  @Test
  void another_thread_counts_the_progress_of_the_batch(Importer importer) throws Exception {
    waitingInConflict(() -> importer.book(line), batch.progress::incrementAndGet);
    assertThat(batch.progress).hasValue(1);
    assertMoved(10);
  }

  @Test
  void workers_book_and_mark_the_lines_of_one_batch(Importer importer) throws Exception {
    for (int number = 1; number < 20; number++) {
      batch.add(payer + "-" + number, payee);
    }
    awaitAll(startEach(batch.lines.size(), number -> {
      Line own = batch.lines.get(number);
      importer.book(own);
      own.booked = true;
    }));
    assertThat(batch.lines).allMatch(each -> each.booked);
    assertThat(balanceOf(payee)).isEqualTo(300);
  }

  /** Loads its rows on demand, as the collection of a persistent object does. */
  static class LazyHistory extends AbstractList<String> {
    int loaded;

    @Override
    public String get(int index) {
      loaded++;
      return "row " + index;
    }

    @Override
    public int size() {
      return 20_000;
    }
  }

  @Test
  void a_large_collection_that_the_unit_ignores_is_not_loaded(Importer importer) {
    LazyHistory history = new LazyHistory();
    batch.history = history;
    importer.book(line);
    importer.bookWithFee(line);
    assertThat(history.loaded).isZero();
    assertMoved(22);
  }

  @Test
  void a_batch_holds_a_reader_that_the_unit_ignores(Importer importer) throws Exception {
    batch.source = new StringReader("next");
    waitingInConflict(() -> importer.book(line));
    assertThat((char) batch.source.read()).isEqualTo('n');
    assertMoved(10);
  }

  @Test
  void a_unit_changes_a_field_of_its_argument_once(Importer importer) throws Exception {
    waitingInConflict(() -> importer.bookWithDiscount(line));
    assertThat(line.cents).isEqualTo(9);
    assertMoved(9);
  }

  @Test
  void a_unit_marks_the_lines_that_it_books(Importer importer) throws Exception {
    batch.add(payer, payee);
    waitingInConflict(() -> importer.bookRest(batch));
    assertThat(batch.lines).allMatch(each -> each.booked);
    assertMoved(20);
  }

  public record Basket(Map<String, Long> prices) {}

  public interface Discount {
    long apply(long cents);
  }

  public static class Voucher implements Discount {
    private long rest = 4;

    @Override
    public long apply(long cents) {
      long used = Math.min(rest, cents);
      rest -= used;
      return cents - used;
    }
  }

  @ApplicationScoped
  public static class Till {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    public void pay(String from, String to, Basket basket) {
      basket.prices().values().forEach(cents -> move(from, to, cents));
    }

    @UnitOfWork
    public void payItem(String from, String to, Basket basket, String item) {
      move(from, to, basket.prices().remove(item));
    }

    @UnitOfWork
    public void drain(String from, String to, Queue<Long> amounts) {
      while (!amounts.isEmpty()) {
        move(from, to, amounts.remove());
      }
    }

    @UnitOfWork
    public void payCheapest(String from, String to, long[] offers) {
      Arrays.sort(offers);
      move(from, to, offers[0]);
    }

    @UnitOfWork
    public void payAndPrint(String from, String to, StringBuilder receipt) {
      receipt.append("paid");
      move(from, to, 10);
    }

    @UnitOfWork
    public void payLess(String from, String to, Discount discount) {
      move(from, to, discount.apply(10));
    }

    private void move(String from, String to, long cents) {
      accounts.get(from).withdraw(cents);
      accounts.get(to).deposit(cents);
    }
  }

  @Test
  void a_unit_that_only_reads_a_mutable_map_is_repeated(Till till) throws Exception {
    inConflict(() -> till.pay(payer, payee, new Basket(new HashMap<>(Map.of("tea", 3L)))));
    assertMoved(3);
  }

  @Test
  void several_units_read_one_mutable_map(Till till) throws Exception {
    Basket basket = new Basket(new HashMap<>(Map.of("tea", 3L, "cake", 4L)));
    awaitAll(startEach(6, number -> till.pay(payer, payee, basket)));
    assertMoved(42);
  }

  @Test
  void a_unit_sorts_its_array(Till till) throws Exception {
    long[] offers = {30, 10, 20};
    waitingInConflict(() -> till.payCheapest(payer, payee, offers));
    assertThat(offers).containsExactly(10, 20, 30);
    assertMoved(10);
  }

  @Test
  void a_unit_removes_an_item_from_the_map_of_a_record(Till till) throws Exception {
    Basket basket = new Basket(new HashMap<>(Map.of("tea", 3L, "cake", 4L)));
    waitingInConflict(() -> till.payItem(payer, payee, basket, "tea"));
    assertThat(basket.prices()).containsOnlyKeys("cake");
    assertMoved(3);
  }

  @Test
  void a_unit_drains_its_queue(Till till) throws Exception {
    Queue<Long> amounts = new ArrayDeque<>(List.of(1L, 2L, 3L));
    waitingInConflict(() -> till.drain(payer, payee, amounts));
    assertThat(amounts).isEmpty();
    assertMoved(6);
  }

  @Test
  void a_unit_writes_its_receipt_once(Till till) throws Exception {
    StringBuilder receipt = new StringBuilder("tea: ");
    waitingInConflict(() -> till.payAndPrint(payer, payee, receipt));
    assertThat(receipt).hasToString("tea: paid");
    assertMoved(10);
  }

  @Test
  void a_unit_spends_a_voucher_through_an_interface(Till till) throws Exception {
    waitingInConflict(() -> till.payLess(payer, payee, new Voucher()));
    assertMoved(6);
  }
}
