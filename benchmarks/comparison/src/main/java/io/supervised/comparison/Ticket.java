package io.supervised.comparison;

import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;

/**
 * What the queries search: the 50 newest open tickets before some time. Ticket n was placed n seconds after the first, and each fifth is open.
 *
 * @param placed in epoch seconds
 */
public record Ticket(String status, String customer, long placed) {
  static final int PAGE = 50;
  public static final int CUSTOMERS = 10_000;
  public static final long FIRST_PLACED = Instant.parse("2030-01-01T00:00:00Z").getEpochSecond();

  /** The names have one length, on which {@code TicketTables} relies. */
  enum Status {
    OPEN,
    PAID,
    SENT,
    DONE,
    VOID
  }

  static String id(int number) {
    return "t%07d".formatted(number);
  }

  static Ticket of(int number) {
    return new Ticket(
        Status.values()[number % Status.values().length].name(),
        "c%07d".formatted(number % CUSTOMERS),
        FIRST_PLACED + number);
  }

  /** A time before which at least half of so many tickets were placed. */
  static Instant bound(int tickets) {
    return Instant.ofEpochSecond(
        FIRST_PLACED + ThreadLocalRandom.current().nextInt(tickets / 2, tickets));
  }
}
