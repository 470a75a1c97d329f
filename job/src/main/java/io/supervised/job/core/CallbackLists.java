package io.supervised.job.core;

import io.supervised.job.rows.Input;
import io.supervised.job.rows.Output;
import io.supervised.job.rows.Rows;
import java.util.List;
import java.util.function.Predicate;

/** The callbacks that wait for the end of a job or a batch, and then for room in the outbox of the queue. */
final class CallbackLists {

  private static final long AFTER_REFUSAL = 1_000_000;
  private static final int MOST_PER_TURN = 200;

  private final QueueState state;
  private final ValuePages pages;

  /** Where the sending continues, so that refused callbacks do not hold up the others. */
  private String cursor = Keys.OUTGOING;

  CallbackLists(QueueState state, ValuePages pages) {
    this.state = state;
    this.pages = pages;
  }

  private List<Rows.Row> entriesOf(long list, int limit) {
    return state.rows.ascending(
        Keys.of(Keys.CALLBACK, list), Keys.of(Keys.CALLBACK, list + 1), limit);
  }

  /** Returns the number of the list, which is a new one in place of 0. */
  long add(long list, Request.Listen request) {
    long number = list == 0 ? state.stamp() : list;
    if (list == 0
        || entriesOf(list, Integer.MAX_VALUE).stream()
            .noneMatch(entry -> new Input(entry.value()).text().equals(request.digest()))) {
      pages.retain(request.value());
      state.rows.insert(
          Keys.of(Keys.CALLBACK, number, state.stamp()),
          new Output().text(request.digest()).bytes(request.value().encode()).toBytes());
    }
    return number;
  }

  /** Has the callbacks of a list sent, and returns 0 as the number of the empty list. */
  long fire(long list) {
    if (list != 0) {
      state.rows.put(Keys.of(Keys.OUTGOING, list), Keys.NO_VALUE);
      state.dueBy(state.now);
    }
    return 0;
  }

  void send(Predicate<Value> sender) {
    int room = MOST_PER_TURN;
    String end = Keys.endOf(Keys.OUTGOING);
    for (Rows.Row list : state.rows.ascending(cursor, end, room)) {
      if (room <= 0 || state.rows.isBusy()) {
        break;
      }
      cursor = Rows.after(list.key());
      List<Rows.Row> entries = entriesOf(Keys.lastNumberIn(list.key()), MOST_PER_TURN);
      room -= entries.size();
      if (sendAll(entries, sender)) {
        if (entries.size() < MOST_PER_TURN) {
          state.rows.delete(list.key());
        } else {
          state.dueBy(state.now);
        }
      }
    }
    if (state.rows.first(cursor, end) != null) {
      state.dueBy(state.now);
    } else {
      cursor = Keys.OUTGOING;
      if (state.rows.first(cursor, end) != null) {
        state.dueBy(state.now + AFTER_REFUSAL);
      }
    }
  }

  private boolean sendAll(List<Rows.Row> entries, Predicate<Value> sender) {
    boolean all = true;
    for (Rows.Row entry : entries) {
      Input in = new Input(entry.value());
      var _ = in.text();
      Value callback = Value.decode(in.bytes());
      if (sender.test(callback)) {
        state.rows.delete(entry.key());
        pages.release(callback);
      } else {
        all = false;
      }
    }
    return all;
  }
}
