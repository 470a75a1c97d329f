package io.supervised.engine.state;

import io.supervised.Keep;
import io.supervised.Secret;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A state with many values that plain JSON cannot represent. Release 95a146de exported it as {@code released/95a146de/state.json}. */
@SuppressWarnings("JdkObsolete")
public class Exchange {
  enum Phase {
    OPEN,
    CLOSED
  }

  public record Book(String id, Map<Integer, Integer> levels, List<String> notes) {}

  public record Trade(String id, Trader trader, Map<String, Object> data) {}

  public static class Trader {
    String name = "Ada";

    @Secret
    public Object pin = 1234L;
  }

  @Keep
  public long sequence = 9007199254740993L;

  @Keep
  public BigDecimal fee = new BigDecimal("12.50");

  @Keep
  Instant opened = Instant.EPOCH;

  @Keep
  public List<Book> books = new ArrayList<>(List.of(
      new Book("asks", levels(null), List.of("closed")),
      new Book("bids", levels(Comparator.reverseOrder()), new LinkedList<>())));

  @Keep
  public List<Trade> trades = new ArrayList<>();

  @Keep
  public Map<String, Map<Integer, Integer>> depth =
      new HashMap<>(Map.of("asks", levels(null), "bids", levels(Comparator.reverseOrder())));

  @Keep
  public Map<String, Long> queue = new LinkedHashMap<>();

  @Keep
  public List<Object> values = new ArrayList<>(
      List.of(1, 2L, 1.0E10, Optional.of(3L), Phase.OPEN, "OPEN", new BitSet(), LocalDate.EPOCH));

  @Keep
  List<String> rules = Collections.unmodifiableList(new ArrayList<>(List.of("limit")));

  public Exchange() {
    Trader trader = new Trader();
    trades.add(new Trade("first", trader, new HashMap<>(Map.of("at", "unknown", "n", 1))));
    trades.add(new Trade("second", trader, new HashMap<>(Map.of("at", LocalDate.EPOCH, "n", 5L))));
    Stream.of("z", "20", "3", "a").forEach(key -> queue.put(key, (long) queue.size()));
  }

  void allow(Phase phase) {}

  private static Map<Integer, Integer> levels(Comparator<Integer> order) {
    Map<Integer, Integer> levels = new TreeMap<>(order);
    levels.putAll(Map.of(98, 1, 99, 2));
    return levels;
  }
}
