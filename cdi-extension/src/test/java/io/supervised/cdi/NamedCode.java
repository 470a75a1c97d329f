package io.supervised.cdi;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Stands for a lambda as a value, so that a unit of work which gets it can be repeated. */
public record NamedCode(long number) implements Runnable {

  private static final AtomicLong NUMBERS = new AtomicLong();
  private static final Map<Long, Runnable> CODE = new ConcurrentHashMap<>();

  /** Passes code to a unit as a value. */
  public static void pass(Runnable code, Consumer<Runnable> unit) {
    NamedCode name = new NamedCode(NUMBERS.incrementAndGet());
    CODE.put(name.number, code);
    try {
      unit.accept(name);
    } finally {
      CODE.remove(name.number);
    }
  }

  @Override
  public void run() {
    CODE.get(number).run();
  }
}
