package io.supervised.faults.combination.run;

import io.supervised.ChildContext;
import io.supervised.faults.combination.bank.Transfer;
import io.supervised.faults.combination.bank.Witness;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects a unit that starves, by counting and not by time: once all operations that are older have ended, it must not
 * keep losing its accounts to younger ones. Thread-safe.
 */
final class Fairness implements Witness {

  /** A few losses are right, because a failover also ends an attempt. */
  private static final int MAX_LOSSES = 8;

  /** {@code newest} is the number of the latest operation at the first attempt. */
  private record Contest(int newest, Set<Integer> winners) {}

  private final History history;
  private final Set<Integer> operations = new HashSet<>();
  private final Map<Integer, Contest> contests = new HashMap<>();
  private final Map<String, Integer> lastBookings = new HashMap<>();
  private int newest;

  Fairness(History history) {
    this.history = history;
  }

  /** Returns the number of a new operation. */
  synchronized int begin() {
    operations.add(++newest);
    return newest;
  }

  synchronized void end(int operation) {
    operations.remove(operation);
    contests.remove(operation);
  }

  @Override
  public synchronized void booked(ChildContext account, Transfer transfer) {
    history.note(
        account.name() + " books " + transfer.key() + " on " + account.node().name());
    lastBookings.put(account.id(), transfer.number());
  }

  @Override
  public synchronized void attempted(Transfer transfer) {
    contests.putIfAbsent(transfer.number(), new Contest(newest, new TreeSet<>()));
  }

  @Override
  public synchronized void refused(Transfer transfer, String account) {
    Contest contest = contests.get(transfer.number());
    int winner = lastBookings.getOrDefault(account, 0);
    if (contest != null
        && winner > contest.newest()
        && Stream.concat(operations.stream(), contests.keySet().stream())
            .allMatch(other -> other == transfer.number() || other > contest.newest())
        && contest.winners().add(winner)
        && contest.winners().size() > MAX_LOSSES) {
      violated("The unit of " + transfer.key() + " starves: it is the oldest, but has lost to "
          + contest.winners());
    }
  }

  @Override
  public synchronized void admitted(Transfer transfer) {
    contests.remove(transfer.number());
  }

  @Override
  public synchronized void aborted(Transfer transfer) {
    history.note("the unit of " + transfer.key() + " is aborted");
    contests.remove(transfer.number());
  }

  @Override
  public void violated(String invariant) {
    history.violated(new AssertionError(invariant));
  }
}
