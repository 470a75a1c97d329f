package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.supervised.Entities;
import io.supervised.UnitOfWork;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;

/** Units whose arguments reach the code of the JDK or of a library, which changes them or only reads them. */
class ReachedArgumentsTest extends Programs {

  public static class Line {
    public long cents = 20;
    boolean booked;
    Basket basket;

    Line discount() {
      cents -= 10;
      return this;
    }

    long cents() {
      return cents;
    }

    @Override
    public String toString() {
      return cents + " cents";
    }
  }

  public static class Basket implements Iterable<Line> {
    final List<Line> lines = new ArrayList<>();

    Line add() {
      Line line = new Line();
      line.basket = this;
      lines.add(line);
      return line;
    }

    @Override
    public Iterator<Line> iterator() {
      return lines.iterator();
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Discounted {}

  @Discounted
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  public static class Discounting {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      ((Line) call.getParameters()[2]).discount();
      return call.proceed();
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Logged {}

  @Logged
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  public static class Logging {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      Logger.getLogger(Logging.class)
          .debugf("%s%s", call.getMethod().getName(), Arrays.toString(call.getParameters()));
      return call.proceed();
    }
  }

  public interface Quotes {
    long of(Line line);
  }

  @Decorator
  @Priority(Interceptor.Priority.APPLICATION)
  public static class Rebate implements Quotes {
    @Inject
    @Delegate
    Quotes quotes;

    @Override
    public long of(Line line) {
      return quotes.of(line.discount());
    }
  }

  @ApplicationScoped
  public static class Catalog implements Quotes {
    @Override
    public long of(Line line) {
      return line.cents;
    }

    @Discounted
    public long forMembers(String from, String to, Line line) {
      return line.cents;
    }
  }

  @Logged
  @ApplicationScoped
  public static class Prices {
    @SuppressWarnings("UnnecessaryLambda") // applications keep rules in constants
    private static final Predicate<Line> CHARGEABLE = line -> line.cents > 0;

    long of(Line line) {
      return CHARGEABLE.test(line) ? line.cents() : 0;
    }
  }

  public interface Tariff {
    long priceOf(Line line);
  }

  public interface Offer {
    Line applyTo(Line line);
  }

  public record Sold(Line line) {}

  public record Returned(Line line) {}

  @ApplicationScoped
  public static class Shop implements Tariff, Offer {
    @Override
    public long priceOf(Line line) {
      return line.cents;
    }

    @Override
    public Line applyTo(Line line) {
      return line.discount();
    }

    void check(@Observes Sold sold) {
      Preconditions.checkState(sold.line().cents > 0);
    }

    void reduce(@Observes Returned returned) {
      returned.line().discount();
    }
  }

  /** Its hash code changes with its number. */
  public static class Shelf {
    int number = 1;

    @Override
    public boolean equals(Object other) {
      return other instanceof Shelf shelf && shelf.number == number;
    }

    @Override
    public int hashCode() {
      return number;
    }
  }

  @ApplicationScoped
  public static class Till {
    private static final Logger LOG = Logger.getLogger(Till.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Comparator<Line> BY_PRICE = Comparator.comparingLong(Line::cents);

    @Inject
    Entities<Account> accounts;

    @Inject
    Prices prices;

    @Inject
    Catalog catalog;

    @Inject
    Instance<Tariff> tariff;

    @Inject
    Instance<Offer> offers;

    @Inject
    Event<Sold> sales;

    @Inject
    Event<Returned> returns;

    @UnitOfWork(repeat = false)
    public void payLookedUpPrice(String from, String to, Line line) {
      long cents = tariff.get().priceOf(line);
      for (Tariff each : tariff) {
        cents += each.priceOf(line);
      }
      sales.fire(new Sold(line));
      move(
          from,
          to,
          cents + tariff.stream().mapToLong(each -> each.priceOf(line)).sum());
    }

    @UnitOfWork
    public void applyOffers(String from, String to, Line[] lines, Line a, Line b, Line c, Line d) {
      offers.select(Default.Literal.INSTANCE).get().applyTo(lines[0]);
      offers.forEach(offer -> offer.applyTo(a));
      offers.stream().forEach(offer -> offer.applyTo(b));
      offers.getHandle().get().applyTo(c);
      returns.fire(new Returned(d));
      move(from, to, lines[0].cents + a.cents + b.cents + c.cents + d.cents);
    }

    @UnitOfWork
    public void renumber(String from, String to, Set<Shelf> shelves) {
      Shelf shelf = shelves.iterator().next();
      boolean found = shelves.remove(shelf);
      shelf.number++;
      shelves.add(shelf);
      move(from, to, found ? 10 : 1);
    }

    @UnitOfWork
    public void discountEach(String from, String to, Basket basket) {
      basket.forEach(Line::discount);
      move(from, to, basket.iterator().next().cents);
    }

    @UnitOfWork
    public void discountGroups(String from, String to, List<Line> lines) {
      Map<Long, List<Line>> byPrice = new HashMap<>();
      for (Line line : lines) {
        byPrice.computeIfAbsent(line.cents, first -> new ArrayList<>()).add(line);
      }
      byPrice.values().forEach(group -> group.get(0).discount());
      move(from, to, lines.get(0).cents);
    }

    @UnitOfWork
    public void applyRule(String from, String to, Line line) {
      Function<Line, Line> rule = Line::discount;
      move(from, to, rule.andThen(Line::cents).apply(line));
    }

    @UnitOfWork
    public void payFirst(String from, String to, NavigableMap<Long, String> due) {
      move(from, to, due.navigableKeySet().pollFirst());
    }

    @UnitOfWork
    public void patch(String from, String to, Line line) throws IOException {
      move(from, to, JSON.updateValue(line, Map.of("cents", line.cents - 10)).cents);
    }

    @UnitOfWork
    @Discounted
    public void payIntercepted(String from, String to, Line line) {
      move(from, to, line.cents);
    }

    @UnitOfWork
    public void payQuoted(String from, String to, Line decorated, Line intercepted) {
      move(from, to, catalog.of(decorated) + catalog.forMembers(from, to, intercepted));
    }

    @UnitOfWork(repeat = false)
    public void payAndLog(String from, String to, Line line) {
      LOG.debugf("booking %s of %s", Preconditions.checkNotNull(line), line.basket.lines);
      move(from, to, prices.of(line));
    }

    @UnitOfWork(repeat = false)
    public void payDearest(String from, String to, Basket basket) {
      List<Line> sorted =
          basket.lines.stream().filter(line -> line.cents > 0).collect(Collectors.toList());
      sorted.sort(BY_PRICE);
      move(from, to, ImmutableList.copyOf(sorted).reverse().get(0).cents());
    }

    @UnitOfWork(repeat = false)
    public void payTariff(String from, String to, Map<String, Long> tariffs, AtomicLong fee) {
      move(
          from,
          to,
          tariffs.getOrDefault("tea", 0L)
              + tariffs.keySet().stream().limit(1).count()
              + Math.min(fee.get(), 1));
    }

    @UnitOfWork
    public void payWithTools(String from, String to, ObjectMapper json, Clock clock, Random random)
        throws IOException {
      LOG.debugf("at %s: %d", clock.instant(), random.nextInt());
      move(from, to, json.readValue(json.writeValueAsString(new Line()), Line.class).cents);
    }

    @UnitOfWork
    public void payAll(String from, String to, ImmutableMap<String, Long> items) {
      items.entrySet().asList().forEach(item -> move(from, to, item.getValue()));
    }

    private void move(String from, String to, long cents) {
      accounts.get(from).withdraw(cents);
      accounts.get(to).deposit(cents);
    }
  }

  private final Basket basket = new Basket();
  private final Line line = basket.add();

  @Test
  void a_unit_changes_the_lines_of_its_own_iterable(Till till) throws Exception {
    waitingInConflict(() -> till.discountEach(payer, payee, basket));
    assertMoved(10);
  }

  @Test
  void a_unit_changes_the_lines_that_it_has_grouped(Till till) throws Exception {
    waitingInConflict(() -> till.discountGroups(payer, payee, basket.lines));
    assertMoved(10);
  }

  @Test
  void a_composed_function_changes_a_line(Till till) throws Exception {
    waitingInConflict(() -> till.applyRule(payer, payee, line));
    assertMoved(10);
  }

  @Test
  void a_unit_drains_the_view_of_a_map(Till till) throws Exception {
    TreeMap<Long, String> due = new TreeMap<>(Map.of(10L, "tea", 30L, "cake"));
    waitingInConflict(() -> till.payFirst(payer, payee, due));
    assertThat(due).containsOnlyKeys(30L);
    assertMoved(10);
  }

  @Test
  void a_library_changes_a_line_by_reflection(Till till) throws Exception {
    waitingInConflict(() -> till.patch(payer, payee, line));
    assertMoved(10);
  }

  @Test
  void an_interceptor_changes_a_line(Till till) throws Exception {
    waitingInConflict(() -> till.payIntercepted(payer, payee, line));
    assertMoved(10);
  }

  @Test
  void the_decorator_and_the_interceptor_of_a_called_bean_change_lines(Till till) throws Exception {
    Line other = new Line();
    waitingInConflict(() -> till.payQuoted(payer, payee, line, other));
    assertMoved(20);
  }

  @Test
  void a_unit_checks_logs_and_prices_its_line_while_another_is_marked(Till till) throws Exception {
    Line other = basket.add();
    waitingInConflict(() -> till.payAndLog(payer, payee, line), () -> other.booked = true);
    assertThat(other.booked).isTrue();
    assertMoved(20);
  }

  @Test
  void a_unit_sorts_a_copy_while_the_basket_grows(Till till) throws Exception {
    waitingInConflict(
        () -> till.payDearest(payer, payee, basket),
        () -> basket.add().basket.lines.get(0).booked = true);
    assertThat(basket.lines).hasSize(2);
    assertThat(line.booked).isTrue();
    assertMoved(20);
  }

  @Test
  void a_unit_reads_a_concurrent_map_and_a_counter_that_others_change(Till till) throws Exception {
    Map<String, Long> tariffs = new ConcurrentHashMap<>(Map.of("tea", 8L));
    AtomicLong fee = new AtomicLong(1);
    waitingInConflict(
        () -> till.payTariff(payer, payee, tariffs, fee),
        () -> tariffs.put("cake", fee.incrementAndGet()));
    assertThat(tariffs).hasSize(2);
    assertMoved(10);
  }

  @Test
  void looked_up_beans_and_an_observer_read_a_line_while_it_is_marked(Till till) throws Exception {
    waitingInConflict(() -> till.payLookedUpPrice(payer, payee, line), () -> line.booked = true);
    assertThat(line.booked).isTrue();
    assertMoved(60);
  }

  @Test
  void looked_up_beans_and_an_observer_change_lines(Till till) throws Exception {
    Line[] lines = {line};
    Line[] more = {new Line(), new Line(), new Line(), new Line()};
    waitingInConflict(
        () -> till.applyOffers(payer, payee, lines, more[0], more[1], more[2], more[3]));
    assertMoved(50);
  }

  @Test
  void a_unit_changes_the_key_of_a_hash_set(Till till) throws Exception {
    Set<Shelf> shelves = new HashSet<>(Set.of(new Shelf()));
    waitingInConflict(() -> till.renumber(payer, payee, shelves));
    assertThat(shelves).extracting(shelf -> shelf.number).containsExactly(2);
    assertMoved(10);
  }

  @Test
  void a_unit_gets_the_services_of_libraries(Till till) throws Exception {
    waitingInConflict(() ->
        till.payWithTools(payer, payee, new ObjectMapper(), Clock.systemUTC(), new Random(1)));
    assertMoved(20);
  }

  @Test
  void several_units_read_one_immutable_map_of_a_library(Till till) throws Exception {
    ImmutableMap<String, Long> items = ImmutableMap.of("tea", 3L, "cake", 4L);
    awaitAll(startEach(6, number -> till.payAll(payer, payee, items)));
    assertMoved(42);
  }
}
