package io.supervised.cdi.repetition;

import static io.supervised.cdi.repetition.Repetitions.fake;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.AcceptUnsafe;
import io.supervised.NotExecutedException;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.testing.LogCapture;
import java.awt.Point;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.CharArrayWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.sql.Timestamp;
import java.text.SimpleDateFormat;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A strict node resets what a method's code can change in its arguments, refuses what it cannot reset, and leaves the rest. */
class OriginalArgumentsTest {

  static class Order {
    final List<Order> siblings = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    int open = 10;

    void pay() {
      open--;
    }

    List<String> notes() {
      return notes;
    }
  }

  interface Command {
    void execute();
  }

  record Payment(Order order) implements Command {
    @Override
    public void execute() {
      order.pay();
    }
  }

  enum Plan {
    INSTALMENT {
      @Override
      void apply(Order order) {
        order.pay();
      }
    };

    abstract void apply(Order order);
  }

  interface Prices {
    int of(String item);

    int count();
  }

  static class Rules {
    static final List<Consumer<Order>> ALL = List.of(order -> order.notes.add("checked"));

    static final ThreadLocal<Order> CURRENT = new ThreadLocal<>();

    static Consumer<Object> display = value -> {};

    static void payCurrent() {
      CURRENT.get().pay();
    }

    static void apply(Order order) {
      ALL.forEach(rule -> rule.accept(order));
    }
  }

  @SuppressWarnings("JavaUtilDate") // applications still pass it
  static class Units {
    final Map<Thread, Order> byThread = new HashMap<>();

    void payOwn() {
      byThread.remove(Thread.currentThread()).pay();
    }

    void edit(Map.Entry<Order, Integer> line, Calendar due, Date paid, BitSet seats) {
      line.getKey().pay();
      line.setValue(0);
      due.add(Calendar.DATE, 1);
      paid.setTime(9);
      seats.flip(0, 2);
    }

    void payValues(Map<String, Order> orders) {
      orders.values().forEach(Order::pay);
    }

    void payReference(AtomicReference<Order> order) {
      order.get().pay();
    }

    void payCollected(List<Order> orders) {
      List<Order> due = new ArrayList<>();
      orders.forEach(due::add);
      for (Order each : due) {
        each.pay();
      }
    }

    void payGrouped(List<Order> orders) {
      orders.stream()
          .collect(Collectors.groupingBy(each -> each.open))
          .forEach((open, group) -> group.get(0).pay());
    }

    void payAndRemove(List<Order> orders) {
      Iterator<Order> each = orders.iterator();
      each.next().notes().add("paid");
      each.remove();
    }

    void payByPlan(List<Order> orders) {
      Plan.INSTALMENT.apply(orders.get(0));
    }

    void payByThreadLocal(List<Order> orders) {
      Rules.CURRENT.set(orders.get(0));
      Rules.payCurrent();
      Rules.CURRENT.remove();
    }

    void payByContext(List<Order> orders) {
      byThread.put(Thread.currentThread(), orders.get(0));
      payOwn();
    }

    void payByRule(List<Order> orders) {
      Rules.apply(orders.get(0));
    }

    void payByCommand(List<Order> orders) {
      Command command = new Payment(orders.get(0));
      command.execute();
    }

    void payEach(Iterable<Order> orders) {
      orders.forEach(Order::pay);
    }

    void execute(List<Command> commands) {
      commands.forEach(Command::execute);
    }

    int payAndCount(Order order, Consumer<Order> listener) {
      order.pay();
      listener.accept(order);
      byThread.put(Thread.currentThread(), order);
      List<Order> all = new ArrayList<>(order.siblings);
      all.add(order);
      new Order().notes().addAll(order.notes());
      return all.size() + order.notes.size();
    }

    int quote(Order order, Prices prices) {
      return prices.of("tea") + Rules.ALL.size() + order.notes.size();
    }

    void noteUnderLock(Order order) {
      synchronized (order) {
        order.notes.add("paid");
      }
    }

    boolean advance(Matcher words) {
      return words.find();
    }

    String wrap(Reader text) throws IOException {
      return new BufferedReader(text).readLine();
    }

    boolean rewind(Matcher words) {
      return words.reset().find();
    }

    void payThroughReflection(Order order) throws ReflectiveOperationException {
      Order.class.getDeclaredMethod("pay").invoke(order);
    }

    void payThroughReflectionUnderLock(Order order) throws ReflectiveOperationException {
      synchronized (this) {
        Order.class.getDeclaredMethod("pay").invoke(order);
      }
    }

    void show(Object value) {
      Rules.display.accept(value);
    }

    @AcceptUnsafe("SUPV08620")
    void showOnly(Object value) {
      Rules.display.accept(value);
    }

    void write(StringWriter text, ByteArrayOutputStream bytes, CompletableFuture<Order> order) {
      new PrintWriter(text).append("paid").flush();
      bytes.write(order.join().open);
    }

    void payLater(CompletableFuture<Order> order) {
      order.join().pay();
    }

    void payAndShow(Order order) {
      order.pay();
      show(order);
    }

    void lookUpAndClear(Map<String, Order> orders) throws ReflectiveOperationException {
      orders.get("order").pay();
      Map.class.getMethod("clear").invoke(orders);
    }

    void countAndShow(AtomicInteger attempts) {
      attempts.incrementAndGet();
      show(attempts);
    }

    void payLastThroughReflection(List<Order> orders) throws ReflectiveOperationException {
      payThroughReflection(orders.get(orders.size() - 1));
    }

    void record(LongSummaryStatistics amounts) {
      amounts.accept(5);
    }

    long average(LongSummaryStatistics amounts, SimpleDateFormat format, Random random) {
      random.setSeed(format.format(new Date(0)).length());
      return amounts.getSum() / Math.max(1, amounts.getCount());
    }

    void stamp(Timestamp time, CharArrayWriter text) {
      time.setNanos(5);
      text.write('x');
    }

    void move(Point corner) {
      corner.x++;
      corner.translate(0, 1);
    }

    void frame(ByteBuffer bytes) {
      bytes.putShort((short) 7).flip();
    }

    String lookAt(Matcher words, Random random) {
      return words.group() + random.nextInt();
    }
  }

  private final Order order = new Order();

  private static void repeat(String name, Object... arguments) {
    repeat(() -> {}, name, arguments);
  }

  private static void repeat(Runnable byOthers, String name, Object... values) {
    repeat(new Hazards(true), byOthers, name, values);
  }

  private static void repeat(Hazards hazards, Runnable byOthers, String name, Object... values) {
    Repetitions.runAndReset(new Units(), name, values, hazards, byOthers);
  }

  @Test
  @SuppressWarnings("JavaUtilDate") // applications still pass it
  void entries_dates_and_bit_sets_are_reset() {
    Map.Entry<Order, Integer> line = new AbstractMap.SimpleEntry<>(order, 7);
    Calendar due = new GregorianCalendar(2020, Calendar.MAY, 9);
    Date paid = new Date(5);
    BitSet seats = BitSet.valueOf(new long[] {6});

    repeat("edit", line, due, paid, seats);

    assertThat(List.of(order.open, line.getValue(), due.get(Calendar.DATE)))
        .containsExactly(10, 7, 9);
    assertThat(paid).hasTime(5);
    assertThat(seats.toLongArray()).containsExactly(6);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "payCollected",
        "payGrouped",
        "payAndRemove",
        "payByPlan",
        "payByRule",
        "payByThreadLocal",
        "payByContext",
        "payByCommand",
        "payEach"
      })
  void an_element_is_reset_on_whichever_way_it_is_reached(String unit) {
    List<Order> orders = new ArrayList<>(List.of(order));

    repeat(unit, orders);

    assertThat(orders).containsExactly(order);
    assertThat(order.open).isEqualTo(10);
    assertThat(order.notes).isEmpty();
  }

  @Test
  void the_code_of_an_argument_counts() {
    repeat("execute", List.of(new Payment(order)));

    assertThat(order.open).isEqualTo(10);
  }

  @Test
  void what_the_method_only_reads_keeps_the_changes_of_others() {
    Order sibling = new Order();
    order.siblings.add(sibling);

    repeat(
        () -> {
          sibling.pay();
          order.siblings.add(new Order());
          order.notes.add("called");
        },
        "payAndCount",
        order,
        (Consumer<Order>) any -> {});

    assertThat(List.of(order.open, sibling.open, order.siblings.size(), order.notes.size()))
        .containsExactly(10, 9, 2, 1);
  }

  @Test
  void a_change_of_what_other_threads_may_use_is_refused() {
    repeat("payValues", Map.of("order", order));
    assertThat(order.open).isEqualTo(10);

    Map.<String, Object>of(
            "payValues",
            new ConcurrentHashMap<>(Map.of("order", order)),
            "payReference",
            new AtomicReference<>(order),
            "payCollected",
            new CopyOnWriteArrayList<>(List.of(order)),
            "noteUnderLock",
            order)
        .forEach((unit, argument) -> assertThatThrownBy(() -> repeat(unit, argument), "%s", unit)
            .hasMessageStartingWith("SUPV08611"));
  }

  @Test
  void only_a_cursor_that_the_method_leaves_advanced_is_refused() {
    Matcher words = Pattern.compile("\\w+").matcher("tea milk");

    repeat("rewind", words);
    repeat("lookAt", words, new Random(1));

    Iterator<Order> once = List.of(order).iterator();
    assertThatThrownBy(() -> repeat("payEach", (Iterable<Order>) () -> once))
        .hasMessageStartingWith("SUPV08610");
    assertThatThrownBy(() -> repeat("advance", words)).hasMessageStartingWith("SUPV08610");
    assertThatThrownBy(() -> repeat("wrap", new StringReader("tea")))
        .hasMessageStartingWith("SUPV08610");
  }

  @Test
  void all_that_reaches_code_which_cannot_be_followed_is_reset_or_refused() {
    Map<String, Order> orders = new LinkedHashMap<>(Map.of("order", order));
    repeat("lookUpAndClear", orders);
    assertThat(orders).containsValue(order);

    repeat("payThroughReflection", order);
    assertThat(order.open).isEqualTo(10);

    assertThatThrownBy(() -> repeat("show", new StringReader("tea")))
        .hasMessageStartingWith("SUPV08610");
    assertThatThrownBy(() -> repeat("show", List.of(new StringReader("tea"))))
        .hasMessageStartingWith("SUPV08620");
  }

  @Test
  void a_default_node_refuses_an_unseen_change_that_is_guarded_or_thread_safe() {
    Hazards lenient = new Hazards(false);
    AtomicInteger counter = new AtomicInteger();

    assertThatThrownBy(() -> repeat(lenient, () -> {}, "payThroughReflectionUnderLock", order))
        .isInstanceOf(NotExecutedException.class)
        .hasMessageStartingWith("SUPV08619");
    assertThatThrownBy(() -> repeat(lenient, counter::incrementAndGet, "show", counter))
        .hasMessageStartingWith("SUPV08619");
    assertThat(counter).hasValue(1);

    repeat(lenient, () -> {}, "show", counter);
    repeat(lenient, counter::incrementAndGet, "showOnly", counter);
    assertThat(lenient.problems()).isEmpty();
  }

  @Test
  void a_default_node_repeats_a_method_whose_own_code_counts_its_attempts() {
    Hazards lenient = new Hazards(false);
    AtomicInteger attempts = new AtomicInteger();

    repeat(lenient, () -> {}, "countAndShow", attempts);

    assertThat(attempts).hasValue(1);
    assertThat(lenient.problems()).singleElement().asString().contains("SUPV08611");
  }

  private static List<Order> manyOrders() {
    return Stream.generate(Order::new).limit(30_000).collect(Collectors.toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 29_999})
  void a_change_within_too_many_objects_is_refused_and_not_erased(int changed) {
    List<Order> orders = manyOrders();
    Order other = orders.get(changed);

    assertThatThrownBy(() -> repeat(other::pay, "show", orders))
        .hasMessageStartingWith("SUPV08619");
    assertThatThrownBy(() -> repeat(() -> other.notes.add("called"), "show", orders))
        .hasMessageStartingWith("SUPV08619");
    assertThatThrownBy(() -> repeat("payLastThroughReflection", orders))
        .hasMessageStartingWith("SUPV08619");

    assertThat(other.open).isLessThan(10);
    assertThat(other.notes).containsExactly("called");
  }

  @Test
  void a_method_with_too_many_objects_runs_again_if_only_its_own_code_has_changed_them() {
    order.siblings.addAll(manyOrders());
    LogCapture log = new LogCapture();
    try {
      repeat("payAndShow", order);

      assertThat(order.open).isEqualTo(10);
      assertThat(log.with("payAndShow")).singleElement().asString().contains("SUPV08622");

      repeat("show", Stream.generate(Glance::new).limit(30_000).toList());
      assertThat(log.with(".show()")).singleElement().asString().contains("SUPV08622");
    } finally {
      log.close();
    }
  }

  @Test
  void a_change_to_another_object_of_the_jdk_is_reset_or_reported() {
    Point corner = new Point(1, 1);
    LongSummaryStatistics amounts = new LongSummaryStatistics();

    Timestamp time = new Timestamp(0);
    CharArrayWriter text = new CharArrayWriter();

    repeat("stamp", time, text);
    assertThat(List.of(time.getNanos(), text.size())).containsOnly(0);
    repeat("move", corner);
    assertThat(corner).isEqualTo(new Point(1, 1));
    assertThatThrownBy(() -> repeat("record", amounts)).hasMessageStartingWith("SUPV08611");

    repeat(() -> amounts.accept(1), "average", amounts, new SimpleDateFormat("y"), new Random());
  }

  @Test
  void the_node_warns_only_if_it_undoes_a_change_that_it_has_not_seen_in_the_code() {
    LogCapture log = new LogCapture();
    try {
      repeat("show", order);
      repeat("payAndShow", order);
      assertThat(log.with("SUPV08621")).isEmpty();

      repeat(order::pay, "show", order);
      assertThat(log.with("SUPV08621")).singleElement().asString().contains("SUPV08620");
    } finally {
      log.close();
    }
  }

  @Test
  void a_buffer_gets_its_limit_back() {
    ByteBuffer bytes = ByteBuffer.allocate(8).position(4);

    repeat("frame", bytes);

    assertThat(List.of(bytes.position(), bytes.limit())).containsExactly(4, 8);
  }

  @Test
  void a_method_can_declare_that_such_code_only_reads() {
    repeat(order::pay, "showOnly", List.of(order, new StringReader("tea")));

    assertThat(order.open).isEqualTo(9);
  }

  @Test
  void writers_in_memory_are_reset_and_the_value_of_a_future_is_watched() {
    StringWriter text = new StringWriter().append("tea ");
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CompletableFuture<Order> future = CompletableFuture.completedFuture(order);

    repeat("write", text, bytes, future);

    assertThat(text).hasToString("tea ");
    assertThat(bytes.size()).isZero();
    assertThatThrownBy(() -> repeat("payLater", future)).hasMessageStartingWith("SUPV08611");
  }

  record Glance() implements Command {
    @Override
    public void execute() {}
  }

  @Test
  void a_change_by_a_class_that_first_appears_late_in_a_large_list_is_refused() {
    List<Command> commands = new ArrayList<>(Collections.nCopies(5_000, new Glance()));
    repeat("execute", commands);
    commands.add(new Payment(order));

    assertThatThrownBy(() -> repeat("execute", commands)).hasMessageStartingWith("SUPV08610");
  }

  @Test
  void a_lambda_of_a_constant_does_not_count_if_the_method_invokes_no_function() {
    repeat(
        () -> order.notes.add("by another thread"), "quote", order, fake(Prices.class, asked -> 1));
    assertThat(order.notes).hasSize(1);
  }
}
