package io.supervised.cdi.repetition;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source of a unit that takes some lines from its argument, passes them through a chain of links, and then changes
 * or reads them. It charges a digest of the argument. In the templates, {@code $in} and {@code $out} are lists of lines.
 *
 * @param model the package of the argument's classes
 * @param action the last statement
 * @param changes whether that statement changes the argument
 */
record GeneratedUnit(
    int seed, String model, Holder holder, List<String> links, String action, boolean changes) {

  /** The packages of the application that lie in another archive than its units. */
  static final List<String> OTHER_MODULES = List.of("shop.service.orders", "org.generated.model");

  /** The first is the package of the units, and the second has nothing in common with it but the first word. */
  static final List<String> MODELS = Stream.concat(
          Stream.of("shop.service", "shop.model"), OTHER_MODULES.stream())
      .toList();

  /**
   * The type of an argument.
   *
   * @param creation makes it of {@code $in}
   * @param lines lists the lines of {@code argument}
   * @param ownChanges statements that change {@code argument} itself
   */
  record Holder(String type, String creation, String lines, List<String> ownChanges) {
    Holder(String type, String creation, String lines, String... ownChanges) {
      this(type, creation, lines, List.of(ownChanges));
    }

    /** Whether a unit that only reads it must be repeated. A ledger counts its reads. */
    boolean isValue() {
      return !type.matches(
          "(Shelf|Ledger|EventObject|ListMultimap|CachingWallet|Dice|Semaphore).*");
    }
  }

  private static final List<Holder> HOLDERS = List.of(
      new Holder(
          "List<Line>",
          "$in",
          "argument",
          "argument.subList(0, 1).clear();",
          "Collections.rotate(argument, 1);",
          "ListIterator<Line> at = argument.listIterator(); at.add(at.next().copy());",
          "Tools.dropFirst(argument);",
          "Lists.reverse(argument).remove(0);"),
      new Holder(
          "Line[]",
          "$in.toArray(Line[]::new)",
          "Arrays.asList(argument)",
          "Collections.rotate(Arrays.asList(argument), 1);",
          "System.arraycopy(argument, 1, argument, 0, 3);"),
      new Holder(
          "Deque<Line>",
          "new ArrayDeque<>($in)",
          "new ArrayList<>(argument)",
          "argument.pop();",
          "Stream.generate(argument::poll).limit(1).count();",
          "Tools.dropFirst(argument);"),
      new Holder(
          "TreeMap<Long, Line>",
          "Lines.index($in, new TreeMap<>())",
          "List.copyOf(argument.values())",
          "argument.navigableKeySet().pollFirst();",
          "argument.entrySet().forEach(entry -> entry.setValue(entry.getValue().copy().discount()));",
          "argument.descendingMap().values().remove(argument.lastEntry().getValue());"),
      new Holder(
          "LinkedHashMap<Long, Line>",
          "Lines.index($in, new LinkedHashMap<>(8, 1, true))",
          "List.copyOf(argument.values())",
          "argument.get(argument.keySet().iterator().next());"),
      new Holder(
          "ConcurrentMap<Long, Line>",
          "Lines.index($in, new ConcurrentSkipListMap<>())",
          "List.copyOf(argument.values())",
          "argument.remove(argument.keySet().iterator().next());"),
      new Holder(
          "Map<String, List<Line>>",
          "Map.of(\"all\", $in)",
          "argument.get(\"all\")",
          "argument.values().forEach(group -> group.remove(0));"),
      new Holder(
          "Optional<List<Line>>",
          "Optional.of($in)",
          "argument.orElseThrow()",
          "argument.ifPresent(all -> all.remove(0));"),
      new Holder(
          "Basket",
          "new Basket($in)",
          "Lines.listOf(argument)",
          "argument.forEach(Line::discount);",
          "StreamSupport.stream(argument.spliterator(), false).forEach(Line::discount);",
          "Tools.dropFirst(argument);"),
      new Holder(
          "Shelf", "new Shelf($in)", "argument", "argument.removeIf(argument.get(0)::equals);"),
      new Holder("Draft", "new Draft($in)", "argument.lines()", "argument.skipFirst();"),
      new Holder(
          "Journal",
          "new Journal($in)",
          "argument.lines()",
          "argument.take();",
          "Tools.call(argument, \"take\");"),
      new Holder("Tickets", "new Tickets($in)", "argument.lines()", "argument.next();"),
      new Holder(
          "Tally",
          "new Tally($in)",
          "argument.lines()",
          "argument.close();",
          "argument.next();",
          "Tools.call(argument, \"close\");"),
      new Holder("Invoice", "new Invoice($in)", "argument.lines()", "argument.lines().remove(0);"),
      new Holder(
          "Box<List<Line>>",
          "new Box<>($in)",
          "argument.content()",
          "argument.fill(argument.content().subList(1, argument.content().size()));"),
      new Holder(
          "Ledger<Line>",
          "new Ledger<>($in)",
          "argument.entries()",
          "argument.entries().remove(0);",
          "argument.closeFirst();",
          "Tools.closeFirst(argument);",
          "argument.replace(argument.entries().subList(1, 3));"),
      new Holder("EventObject", "new EventObject($in)", "((List<Line>) argument.getSource())"),
      new Holder("ImmutableList<Line>", "ImmutableList.copyOf($in)", "argument"),
      new Holder(
          "ListMultimap<String, Line>",
          "Lines.multimapOf($in)",
          "argument.get(\"all\")",
          "argument.put(\"all\", new Line(7));"),
      stateOf("Wallet", "new Wallet()", "argument.cents()", "argument.debit(10);"),
      stateOf("CachingWallet", "new CachingWallet()", "argument.cents()", "argument.debit(10);"),
      stateOf(
          "AtomicBoolean",
          "new AtomicBoolean()",
          "argument.get() ? 20 : 10",
          "argument.set(!argument.get());"),
      stateOf(
          "Dice",
          "new Dice(new Random(1), new long[] {5})",
          "argument.last()[0]",
          "argument.last()[0] = argument.random().nextInt(1_000);"),
      stateOf(
          "Semaphore", "new Semaphore(5)", "argument.availablePermits()", "argument.acquire();"),
      stateOf(
          "ByteBuffer",
          "ByteBuffer.allocate(8).putLong(0, 5)",
          "argument.getLong(0)",
          "argument.putLong(0, argument.getLong(0) + 7);"));

  /** A holder without lines of its own. It stands for one line with the amount that its state gives. */
  private static Holder stateOf(String type, String creation, String cents, String change) {
    return new Holder(type, creation, "new ArrayList<>(List.of(new Line(" + cents + ")))", change);
  }

  /** Links that pass on all lines. */
  private static final List<String> PLAIN_LINKS = List.of(
      "$out = new ArrayList<>(); for (Line each : $in) $out.add(each);",
      "$out = new ArrayList<>(); $in.forEach($out::add);",
      "$out = $in.subList(0, $in.size());",
      "$out = Collections.unmodifiableList($in);",
      "$out = Arrays.asList($in.toArray(new Line[0]));",
      "$out = $in.stream().filter(each -> each.cents() != 0).toList();",
      "$out = $in.stream().sorted(Comparator.comparing(Line::cents)).collect(Collectors.toList());",
      "$out = Stream.of($in).flatMap(List::stream).toList();",
      "$out = $in.stream().collect(Collectors.groupingBy(each -> 1)).get(1);",
      "$out = $in.stream().collect(ArrayList::new, List::add, List::addAll);",
      "List<Line> $outs = new LinkedList<>(); $in.stream().collect(Collectors.toCollection(() -> $outs)); $out = $outs;",
      "Map<Integer, List<Line>> $outs = new HashMap<>(); for (Line each : $in) $outs.computeIfAbsent(1, key -> new ArrayList<>()).add(each); $out = $outs.get(1);",
      "$out = $in.stream().map(each -> Map.entry(1, each)).map(Map.Entry::getValue).toList();",
      "$out = Optional.of($in).map(Invoice::new).map(Invoice::lines).orElseThrow();",
      "$out = Function.<List<Line>>identity().andThen(Basket::new).andThen(Lines::listOf).apply($in);",
      "$out = CompletableFuture.completedFuture($in).thenApply(Shelf::new).join();",
      "Supplier<List<Line>> $outs = () -> $in; $out = $outs.get();",
      "$out = new Object() { List<Line> all() { return $in; } }.all();",
      "List<Line> $outs; try { throw new Rejection($in); } catch (Rejection caught) { $outs = caught.lines; } $out = $outs;",
      "Lines.parked = $in; $out = Lines.parked;",
      "Lines.CURRENT.set($in); $out = Lines.current();",
      "$out = StreamSupport.stream(new Spliterators.AbstractSpliterator<Line>(1, 0) { int at; public boolean tryAdvance(Consumer<? super Line> next) { if (at == $in.size()) return false; next.accept($in.get(at++)); return true; } }, false).toList();",
      "$out = helper.pass($in);",
      "$out = new Box<>($in).content();",
      "String $outs = String.format(\"%s\", $in) + $in; $out = Objects.requireNonNull($in, $outs);");

  private static final List<String> OTHER_LINKS = List.of(
      "Line[][] $outs = new Line[1][1]; $outs[0][0] = $in.get(0); $out = List.of($outs[0][0]);",
      "$out = ImmutableList.copyOf($in);",
      "$out = Lists.newArrayList(Iterables.filter($in, each -> each.cents() != 0));",
      "$out = Tools.throughProxy($in);");

  private static final List<String> CHANGES = List.of(
      "for (Line each : $in) each.discount();",
      "$in.get(0).cents -= 10;",
      "$in.forEach(Line::discount);",
      "$in.iterator().forEachRemaining(each -> each.notes.add(\"paid\"));",
      "$in.stream().map(Line::discount).forEach(each -> {});",
      "Function<Line, Line> rule = Line::discount; rule.andThen(Line::cents).apply($in.get(0));",
      "new Basket($in).forEach(Line::discount);",
      "Lines.RULES.forEach(rule -> rule.accept($in.get(0)));",
      "Lines.Plan.valueOf(\"REDUCED\").apply($in.get(0));",
      "helper.discount($in.get(0));",
      "helper.listener.accept($in.get(0));",
      "events.fire($in.get(0));",
      "Tools.each($in, Line::discount);",
      "Tools.dropFirst($in.get(0).notes);",
      "Tools.call($in.get(0), \"discount\");",
      "String.valueOf(new Object() { public String toString() { return \"\" + $in.get(0).discount().cents; } });");

  private static final List<String> READS = List.of(
      "for (Line each : $in) each.copy().discount();",
      "$in.stream().mapToLong(Line::cents).sum();",
      "new ArrayList<>($in.get(0).notes).add(\"read\");",
      "Logger.getLogger(\"shop\").log(Level.FINEST, \"{0}\", $in);",
      "Tools.each($in, Line::cents);");

  static final String LIBRARY = """
      package org.tools;
      import java.lang.reflect.Proxy;
      import java.util.*;
      import java.util.function.*;
      public class Tools {
        public static class Box<T> {
          private T content;
          public Box(T content) { this.content = content; }
          public T content() { return content; }
          public void fill(T next) { content = next; }
        }
        public static class Ledger<T> {
          private List<T> entries;
          private volatile int reads;
          public Ledger(List<T> entries) { this.entries = entries; }
          public List<T> entries() { reads++; return entries; }
          public void closeFirst() { entries.remove(0); }
          public void replace(List<T> next) { entries = next; }
        }
        public static class Wallet {
          private final java.util.concurrent.atomic.AtomicLong cents = new java.util.concurrent.atomic.AtomicLong(100);
          public long cents() { return cents.get(); }
          public synchronized void debit(long amount) { cents.addAndGet(-amount); }
        }
        public static class CachingWallet {
          private transient long cents = 100;
          public long cents() { return cents; }
          public void debit(long amount) { cents -= amount; }
        }
        public record Dice(Random random, long[] last) {}
        public static void closeFirst(Ledger<?> ledger) { ledger.closeFirst(); }
        public static <T> void each(Iterable<T> all, Consumer<T> action) { for (T each : all) action.accept(each); }
        public static void dropFirst(Iterable<?> all) { Iterator<?> at = all.iterator(); at.next(); at.remove(); }
        public static void call(Object target, String name) {
          try { target.getClass().getMethod(name).invoke(target); } catch (Exception failed) { throw new IllegalStateException(failed); }
        }
        @SuppressWarnings("unchecked")
        public static <T> List<T> throughProxy(List<T> all) {
          return (List<T>) Proxy.newProxyInstance(null, new Class<?>[] {List.class}, (proxy, method, values) -> method.invoke(all, values));
        }
      }
      """;

  private static final String IMPORTS = """
      import com.google.common.collect.*;
      import io.supervised.*;
      import jakarta.enterprise.context.ApplicationScoped;
      import jakarta.enterprise.event.*;
      import jakarta.inject.Inject;
      import java.nio.ByteBuffer;
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.concurrent.atomic.*;
      import java.util.function.*;
      import java.util.logging.*;
      import java.util.stream.*;
      import org.tools.Tools;
      import org.tools.Tools.*;
      """;

  private static final String MODEL = """
      public class Lines {
        public static class Line {
          public final List<String> notes = new ArrayList<>(List.of("a", "b", "c"));
          public long cents;
          public Line(long cents) { this.cents = cents; }
          public long cents() { return cents; }
          public Line discount() { cents -= 10; return this; }
          public Line copy() { return new Line(cents); }
        }
        public record Invoice(List<Line> lines) {}
        public static class Draft implements AutoCloseable {
          private List<Line> lines;
          public Draft(List<Line> lines) { this.lines = lines; }
          public List<Line> lines() { return lines; }
          public void skipFirst() { lines = lines.subList(1, lines.size()); }
          public void close() {}
        }
        public static class Journal {
          private final List<Line> lines;
          public Journal(List<Line> lines) { this.lines = lines; }
          public synchronized List<Line> lines() { return lines; }
          public synchronized Line take() { return lines.remove(0); }
        }
        public static class Tickets {
          private final List<Line> lines;
          private volatile int drawn;
          public Tickets(List<Line> lines) { this.lines = lines; }
          public List<Line> lines() { return lines.subList(drawn, lines.size()); }
          public Line next() { return lines.get(drawn++); }
        }
        public static class Tally implements java.io.Closeable {
          private final Draft draft;
          public Tally(List<Line> lines) { draft = new Draft(lines); }
          public List<Line> lines() { return draft.lines(); }
          public void close() { draft.skipFirst(); }
          public Line next() { close(); return lines().get(0); }
        }
        public static class Basket implements Iterable<Line> {
          private final List<Line> lines;
          public Basket(List<Line> lines) { this.lines = lines; }
          public Iterator<Line> iterator() { return lines.iterator(); }
        }
        public static class Shelf extends AbstractList<Line> {
          private final List<Line> lines;
          public Shelf(List<Line> lines) { this.lines = lines; }
          public Line get(int at) { return lines.get(at); }
          public int size() { return lines.size(); }
          public Line remove(int at) { return lines.remove(at); }
        }
        public static class Rejection extends Exception {
          public final List<Line> lines;
          public Rejection(List<Line> lines) { this.lines = lines; }
        }
        public enum Plan {
          FULL, REDUCED { public void apply(Line line) { line.discount(); } };
          public void apply(Line line) {}
        }
        @ApplicationScoped public static class Helper {
          public static Consumer<Line> listener = Line::discount;
          public List<Line> pass(List<Line> lines) { return lines; }
          public void discount(Line line) { line.discount(); }
          void on(@Observes Line line) { line.discount(); }
        }
        public static final List<Consumer<Line>> RULES = List.of(Line::discount);
        public static final ThreadLocal<List<Line>> CURRENT = new ThreadLocal<>();
        public static List<Line> parked;
        public static List<Line> current() { return CURRENT.get(); }
        public static List<Line> create() {
          return LongStream.of(400, 300, 200, 100).mapToObj(Line::new).collect(Collectors.toCollection(ArrayList::new));
        }
        public static List<Line> listOf(Basket basket) { List<Line> all = new ArrayList<>(); basket.forEach(all::add); return all; }
        public static <M extends Map<Long, Line>> M index(List<Line> all, M map) { all.forEach(each -> map.put(each.cents, each)); return map; }
        public static ListMultimap<String, Line> multimapOf(List<Line> all) {
          ListMultimap<String, Line> map = ArrayListMultimap.create(); map.putAll("all", all); return map;
        }
        public static long digest(List<Line> all) {
          long digest = 0;
          for (Line each : all) digest = digest * 31 + each.cents * 7 + each.notes.size();
          return digest;
        }
      }
      """;

  static GeneratedUnit of(int seed) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    String model = pick(random, MODELS);
    Holder holder = pick(random, HOLDERS);
    boolean changes = random.nextInt(4) > 0;
    List<String> links = new ArrayList<>();
    for (int left = random.nextInt(4); left > 0; left--) {
      links.add(pick(random, changes && random.nextInt(8) == 0 ? OTHER_LINKS : PLAIN_LINKS));
    }
    boolean ofHolder = (random.nextInt(3) == 0 || !holder.creation().contains("$in"))
        && !holder.ownChanges().isEmpty();
    String action = pick(random, !changes ? READS : ofHolder ? holder.ownChanges() : CHANGES);
    return new GeneratedUnit(seed, model, holder, links, action, changes);
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  static String modelSource(String model) {
    return "package " + model + ";\n" + IMPORTS + MODEL;
  }

  static String beanName(String model) {
    return "Checkout" + MODELS.indexOf(model);
  }

  static String beanSource(String model, Stream<GeneratedUnit> units) {
    return """
        package shop.service;
        %s
        import %s.Lines;
        import %2$s.Lines.*;
        import io.supervised.cdi.repetition.GeneratedUnitsTest;
        @ApplicationScoped public class %s {
          @Inject Entities<GeneratedUnitsTest.Account> accounts;
          @Inject Event<Line> events;
          @Inject Helper helper;
          %s
        }
        """.formatted(
            IMPORTS,
            model,
            beanName(model),
            units.map(GeneratedUnit::methods).collect(Collectors.joining()));
  }

  /** The unit, and the methods with which the test creates its argument, digests it and changes it from outside. */
  private String methods() {
    return """
        public static Object create%1$d() { return %3$s; }
        public static long digest%1$d(%2$s argument) { return Lines.digest(%4$s); }
        public static void interfere%1$d(%2$s argument) { for (Line each : %4$s) each.discount().notes.add("other"); }
        @UnitOfWork public long unit%1$d(String account, %2$s argument) throws InterruptedException {
          %5$s
          long digest = Lines.digest(%4$s);
          accounts.get(account).add(digest);
          GeneratedUnitsTest.endOfAttempt();
          return digest;
        }
        """.formatted(
            seed,
            holder.type(),
            holder.creation().replace("$in", "Lines.create()"),
            holder.lines(),
            body());
  }

  private String body() {
    StringBuilder body = new StringBuilder("List<Line> lines0 = " + holder.lines() + ";\n");
    for (int at = 0; at < links.size(); at++) {
      body.append(("List<Line> $out; " + links.get(at) + "\n")
          .replace("$in", "lines" + at)
          .replace("$out", "lines" + (at + 1)));
    }
    return body + action.replace("$in", "lines" + links.size());
  }

  @Override
  public String toString() {
    return "seed " + seed + ", with " + holder.type() + " of " + model + ":\n" + body();
  }
}
