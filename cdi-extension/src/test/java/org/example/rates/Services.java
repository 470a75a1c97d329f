package org.example.rates;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/** Shared services of a library. Most give a price for an item. */
public final class Services {

  private Services() {}

  /** Has a cache, and counts its calls. */
  public static class Rates implements ToLongFunction<String> {
    private final Map<String, Long> cache = new HashMap<>();
    long calls;

    @Override
    public synchronized long applyAsLong(String item) {
      calls++;
      return cache.computeIfAbsent(item, missing -> 10L);
    }
  }

  /** Counts its requests. */
  public static class Client implements ToLongFunction<String>, AutoCloseable {
    private final AtomicLong requests = new AtomicLong();

    @Override
    public long applyAsLong(String item) {
      requests.incrementAndGet();
      return 10;
    }

    @Override
    public void close() {}
  }

  /** Remembers only its last answer. */
  public static class Quotes implements ToLongFunction<String> {
    private String lastItem = "";
    private long lastPrice;

    @Override
    public synchronized long applyAsLong(String item) {
      if (!item.equals(lastItem)) {
        load(item);
      }
      return lastPrice;
    }

    private void load(String item) {
      remember(item, 10);
    }

    private void remember(String item, long price) {
      lastItem = item;
      lastPrice = price;
    }
  }

  /** Evicts an entry of its cache for each new one, formats in a buffer, and keeps its statistics in another object. */
  public static class Catalog implements ToLongFunction<String> {
    private final Map<String, Long> cache = new LinkedHashMap<>(Map.of("milk", 10L));
    private final StringBuilder buffer = new StringBuilder();
    private final AtomicLong lookups = new AtomicLong();

    @Override
    public synchronized long applyAsLong(String item) {
      count();
      buffer.setLength(0);
      String key = buffer.append(item).toString();
      long price = cache.computeIfAbsent(key, missing -> 10L);
      cache.keySet().retainAll(Set.of(key));
      return price;
    }

    public void count() {
      lookups.incrementAndGet();
    }

    /** The name alone must not make the class a cursor. */
    public long read() {
      return lookups.get();
    }
  }

  /** Hands out prepared offers, and may skip one without harm. */
  public static class Offers implements ToLongFunction<String> {
    private final Queue<Long> ready = new ArrayDeque<>(Collections.nCopies(10_000, 10L));

    @Override
    public synchronized long applyAsLong(String item) {
      return ready.remove();
    }
  }

  /** Asks its servers in turn. */
  public static class Balancer implements ToLongFunction<String> {
    private final long[] pricesOfServers = {10, 10, 10};
    private int turn;

    @Override
    public synchronized long applyAsLong(String item) {
      turn = (turn + 1) % pricesOfServers.length;
      return pricesOfServers[turn];
    }
  }

  /** Statistics, which their users count with a method that returns nothing. */
  public static class Meter implements LongConsumer {
    private final AtomicLong total = new AtomicLong();
    long samples;

    @Override
    public synchronized void accept(long value) {
      samples++;
      total.addAndGet(value);
    }
  }

  /** The same without a lock of its own, so its users must hold one. */
  public static class PlainMeter implements LongConsumer {
    long total;

    @Override
    public void accept(long value) {
      total += value;
    }
  }

  /** Gives another price each time, so a repeated unit would be wrong. */
  public static class Auction implements ToLongFunction<String> {
    private long price;

    @Override
    public synchronized long applyAsLong(String item) {
      price += 10;
      return price;
    }
  }

  /** Creates a service from a copy of its class, which is in another archive than the tests. */
  @SuppressWarnings("unchecked")
  public static <T> T load(Class<? extends T> type)
      throws IOException, ReflectiveOperationException {
    return (T) new Archive().copy(type).getConstructor().newInstance();
  }

  private static final class Archive extends ClassLoader {

    Archive() {
      super(Services.class.getClassLoader());
    }

    Class<?> copy(Class<?> type) throws IOException {
      try (InputStream file = getResourceAsStream(type.getName().replace('.', '/') + ".class")) {
        byte[] bytes = file.readAllBytes();
        return defineClass(type.getName(), bytes, 0, bytes.length);
      }
    }
  }
}
