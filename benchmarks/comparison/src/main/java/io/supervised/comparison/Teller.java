package io.supervised.comparison;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;

/** Makes transfers between counters that begin at zero, and keeps its own books of the acknowledged ones. Thread-safe. */
final class Teller {
  private static final int MAX_CENTS = 100;

  private final Contender contender;
  private final Executor threads;
  private final Map<Integer, Long> books = new ConcurrentHashMap<>();

  Teller(Contender contender, Executor threads) {
    this.contender = contender;
    this.threads = threads;
  }

  /** Moves a random amount between two different ones of the first accounts. */
  void transferAmong(int accounts) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int from = random.nextInt(accounts);
    int to = (from + random.nextInt(1, accounts)) % accounts;
    int cents = 1 + random.nextInt(MAX_CENTS);
    try {
      contender.transfer(from, to, cents);
    } catch (Exception failed) {
      throw new CompletionException(failed);
    }
    books.merge(from, (long) -cents, Long::sum);
    books.merge(to, (long) cents, Long::sum);
  }

  /** Throws unless each account agrees with the books, whose total is zero. No transfer may be in flight. */
  void audit() {
    List<CompletableFuture<Void>> checks = books.entrySet().stream()
        .map(entry ->
            CompletableFuture.runAsync(() -> audit(entry.getKey(), entry.getValue()), threads))
        .toList();
    checks.forEach(CompletableFuture::join);
  }

  private void audit(int account, long expected) {
    long balance;
    try {
      balance = contender.addNow(account, 0);
    } catch (Exception failed) {
      throw new CompletionException(failed);
    }
    if (balance != expected) {
      throw new IllegalStateException(
          "account " + account + " has " + balance + " instead of " + expected);
    }
  }
}
