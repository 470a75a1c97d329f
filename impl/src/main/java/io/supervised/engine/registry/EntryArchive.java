package io.supervised.engine.registry;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * The table of a strict database store, as the home of the entries that the data grid does not hold: passivated children that are not placed,
 * their states, and pages of receipts.
 *
 * <p>The queries block with a time limit, and never return a partial result. They throw {@link IllegalStateException} if the database is
 * unavailable, or if it has lost rows that no node holds and no operator has accepted that yet. Thread-safe.
 */
public interface EntryArchive {

  /** Whether all rows are indexed, which {@link #entries}, {@link #forEachDue} and the counts require. Stays true. Never blocks. */
  boolean isIndexed();

  /** The reason for which all queries fail, while the database has lost rows. Never blocks. */
  Optional<String> loss();

  /** The stored entries of those keys that have one. */
  Map<String, byte[]> read(Collection<String> keys);

  /**
   * Visits all rows with one statement, on a connection and a thread of its own. A row that does not change meanwhile is never missing.
   *
   * @param count receives the approximate number of rows first
   */
  void forEach(LongConsumer count, BiConsumer<String, byte[]> action);

  /** Runs a task on the thread that queries for {@link #read}, which saves its reads two thread switches. Other reads wait for the task. */
  void onLookupThread(Runnable task);

  /**
   * Writes an entry that the data grid does not get. Completes with whether the row is at least as new; its loss then makes the queries fail. After
   * false, the entry may still be written later. Never blocks.
   */
  CompletionStage<Boolean> insert(String key, byte[] entry);

  /**
   * Reads the rows of some keys, and replaces some of them by compare-and-set. Returns all of them as they are afterwards.
   * After a failure, any of the replacements may have been written, or may still be.
   *
   * @param replacements gives the entries to write for the rows that exist; runs again if one has changed meanwhile
   */
  Map<String, byte[]> replace(
      Collection<String> keys, UnaryOperator<Map<String, byte[]>> replacements);

  /** Removes a row unless it is newer than the entry. Completes once it is removed, or once the store fails; it is then removed later. */
  CompletionStage<Void> remove(String key, byte[] entry);

  /**
   * Returns the keys that the data grid may drop, because their rows are at least as new as the entries. From then on, the loss of these rows
   * makes the queries fail.
   *
   * @param age how long ago the entries were stored, at least; a database that goes back by less than half of it is still repaired from memory
   */
  Set<String> release(Map<String, byte[]> entries, Duration age);

  /**
   * The entries of a segment, without states. A child that stays passivated, or is activated meanwhile, is never missing.
   *
   * @param beans unless empty, the passivated children of other beans are left out
   */
  Map<String, byte[]> entries(int segment, Collection<String> beans);

  /**
   * The entries of consecutive segments, in at most two statements: of as many segments as it takes to have a number of children, and of one at least.
   *
   * @param beans unless empty, the children of other beans are left out
   * @param prefix unless empty, as for {@link #countEntities}; other children, and those that are placed, are left out
   */
  List<Map<String, byte[]>> entriesFrom(
      int first, Collection<String> beans, String prefix, int children);

  /**
   * Visits the passivated children of a segment in the order of their due times, until the action returns false. A child with cron ticks or
   * parked deliveries is due at time 0.
   *
   * @param fromMillis the earliest due time, in epoch milliseconds
   */
  void forEachDue(int segment, long fromMillis, BiPredicate<String, byte[]> more);

  /**
   * The number of passivated children.
   *
   * @param supervisorPrefix the name of a supervisor and a colon, or empty for all children
   */
  long countPassivated(String supervisorPrefix);

  /** The numbers of passivated children by the name of their bean, where that is recorded. */
  Map<String, Long> countPassivatedByBean();

  /**
   * The number of active and passivated entities at one instant, except for those that are placed or moving.
   *
   * @param prefix the start of their full names, up to and including the slash
   * @param except fewer than 1,000 names that do not count
   */
  long countEntities(Collection<String> beans, String prefix, Set<String> except);

  /** The entries of some passivated entities, selected as for a count, that are due at a time in epoch milliseconds. */
  Map<String, byte[]> dueEntities(Collection<String> beans, String prefix, long millis, int limit);
}
