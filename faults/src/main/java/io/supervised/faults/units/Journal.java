package io.supervised.faults.units;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.faults.units.Transaction.Step;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** A list of the transactions that have appended to it, and a balance. Any call creates it. */
@SupervisedEntity(name = "journal", passivateAfter = "2s")
class Journal {

  /** Rolls a unit back on purpose. */
  static final class Rejected extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** What a lookup sees. */
  record Content(List<Long> items, long balance) {

    static Content of(Entities<Journal> journals, String id) {
      return journals.read(id, Content.class).orElse(new Content(List.of(), 0));
    }
  }

  @Inject
  Entities<Journal> journals;

  @Keep
  List<Long> items = new ArrayList<>();

  @Keep
  long balance;

  /** Returns the list as it was. */
  List<Long> append(long item) {
    List<Long> before = items();
    items.add(item);
    return before;
  }

  @ReadOnly
  List<Long> items() {
    return new ArrayList<>(items);
  }

  void add(long cents) {
    balance += cents;
  }

  @ReadOnly
  long balance() {
    return balance;
  }

  @UnitOfWork
  void transfer(String to, long cents) {
    add(-cents);
    journals.get(to).add(cents);
  }

  /** As {@link #perform}, in a unit that this entity coordinates. */
  @UnitOfWork
  List<List<Long>> coordinate(long item, List<Step> steps, boolean rejects) {
    return perform(item, steps, rejects);
  }

  /** The same in a unit that runs once. */
  @UnitOfWork(repeat = false)
  List<List<Long>> coordinateOnce(long item, List<Step> steps, boolean rejects) {
    return perform(item, steps, rejects);
  }

  /** Performs the first step, and has the entity of the next one continue. Returns what each step has seen. */
  List<List<Long>> perform(long item, List<Step> steps, boolean rejects) {
    List<List<Long>> seen = new ArrayList<>();
    seen.add(steps.get(0).appends() ? append(item) : items());
    if (steps.size() == 2 && !steps.get(1).appends() && !rejects) {
      seen.add(Content.of(journals, steps.get(1).journal()).items());
    } else if (steps.size() > 1) {
      seen.addAll(journals
          .get(steps.get(1).journal())
          .perform(item, List.copyOf(steps.subList(1, steps.size())), rejects));
    } else if (rejects) {
      throw new Rejected();
    }
    return seen;
  }
}
