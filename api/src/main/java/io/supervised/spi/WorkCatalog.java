package io.supervised.spi;

import io.supervised.QueryPage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A CDI bean that lists a library's work for operators, such as the jobs of its queues. The admin endpoint calls it as an
 * anonymous user, and shows the results even if it has no token, so they must contain no secret. Thread-safe.
 */
public interface WorkCatalog {

  /**
   * Some items of one kind, such as a queue.
   *
   * @param name unique within the catalog
   * @param state a word, such as "paused"; empty if groups have no state
   * @param counts the number of items for each status, in the order of their display
   * @param oldestWaiting since when the oldest item waits, if any does
   * @param actions those that {@link #perform} accepts at present
   * @param note a few words on what an operator has changed; empty if there is nothing to tell
   */
  record Group(
      String name,
      String state,
      Map<String, Long> counts,
      Optional<Instant> oldestWaiting,
      List<String> actions,
      Optional<String> note) {

    /**
     * Creates a group without a note.
     *
     * @param name unique within the catalog
     * @param state a word; empty if groups have no state
     * @param counts the number of items for each status
     * @param oldestWaiting since when the oldest item waits
     * @param actions those that {@link #perform} accepts at present
     */
    public Group(
        String name,
        String state,
        Map<String, Long> counts,
        Optional<Instant> oldestWaiting,
        List<String> actions) {
      this(name, state, counts, oldestWaiting, actions, Optional.empty());
    }
  }

  /**
   * One piece of work.
   *
   * @param id as the application knows it
   * @param child the name of its entity, which is {@link Operable}, or one that {@link #item} knows
   * @param status one of those that its group counts
   * @param time when it has got that status, or begun
   * @param actions those that its entity offers with this status
   * @param detail its last failure or its progress, if it has one
   */
  record Item(
      String id,
      String child,
      String status,
      Instant time,
      List<String> actions,
      Optional<String> detail) {

    /**
     * Creates an item without a detail.
     *
     * @param id as the application knows it
     * @param child the name of its entity
     * @param status one of those that its group counts
     * @param time when it has got that status, or begun
     * @param actions those that its entity offers with this status
     */
    public Item(String id, String child, String status, Instant time, List<String> actions) {
      this(id, child, status, time, actions, Optional.empty());
    }
  }

  /**
   * The metrics of a queue on this node.
   *
   * @param queue its name
   * @param attempts how many have ended on this node, by their result
   * @param jobs the number for each status in the cluster; empty on all nodes but one
   * @param oldestWait the age of the oldest waiting job, on that one node; zero if none waits
   * @param stall the message of the problem {@code queue-stalled}, if that node finds it
   * @param overdue the attempts on this node that ignore their interrupt, and so keep their permits
   */
  record QueueReading(
      String queue,
      Map<String, Long> attempts,
      Map<String, Long> jobs,
      Duration oldestWait,
      Optional<String> stall,
      int overdue) {

    /**
     * Creates a reading without overdue attempts.
     *
     * @param queue its name
     * @param attempts how many have ended on this node, by their result
     * @param jobs the number for each status in the cluster
     * @param oldestWait the age of the oldest waiting job
     * @param stall the message of the problem {@code queue-stalled}
     */
    public QueueReading(
        String queue,
        Map<String, Long> attempts,
        Map<String, Long> jobs,
        Duration oldestWait,
        Optional<String> stall) {
      this(queue, attempts, jobs, oldestWait, stall, 0);
    }
  }

  /** {@return what the groups are, as a plural in lower case} It is a part of their URL, such as "queues". */
  String kind();

  /** {@return all groups, by name} This may block, and throw as a query does. */
  List<Group> groups();

  /**
   * Lists items. This may block, and throw as a query does.
   *
   * @param group its name
   * @param status as {@link Group#counts} has it
   * @param cursor from the previous page; null for the first
   * @param limit 1 to 1,000
   * @return one page
   * @throws IllegalArgumentException if the group, the status or the cursor is unknown
   */
  QueryPage<Item> items(String group, String status, @Nullable String cursor, int limit);

  /**
   * Performs an action for an operator who has the admin token.
   *
   * @param group its name
   * @param action one that the group can offer. Repeating it has no further effect.
   * @throws IllegalArgumentException if the group or the action is unknown
   */
  void perform(String group, String action);

  /**
   * Returns an item that the library serves without an entity. The node asks for it before it looks for a child of that
   * name. This must not block.
   *
   * @param child as {@link Item#child} has it
   * @return empty if the name is none of this catalog's. The methods of the item may block, and throw
   *     {@link io.supervised.NoSuchChildException} if it does not exist.
   */
  default Optional<Operable> item(String child) {
    return Optional.empty();
  }

  /**
   * Finds the {@linkplain #item items} that an operator may mean by a text which names no child. This may block.
   *
   * @param id any text, such as the id that the application knows
   * @return their names
   */
  default List<String> itemsWithId(String id) {
    return List.of();
  }

  /** {@return the latest readings of the library's queues} This must not block. */
  default List<QueueReading> readings() {
    return List.of();
  }
}
