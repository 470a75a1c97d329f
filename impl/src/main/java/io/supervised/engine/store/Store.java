package io.supervised.engine.store;

import io.supervised.StartupException;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.store.JournalFormat.Origin;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps entries of the registry for later lives of the cluster. Life, as often as the node lives: {@link #open}, {@link #keep}, {@link #close}.
 * Thread-safe.
 */
public final class Store {

  private final Place place;
  private final Clock clock;
  private volatile @Nullable StoreWriter writer;

  private Store(Place place, Clock clock) {
    this.place = place;
    this.clock = clock;
  }

  /**
   * A store in a directory, which nodes of one machine may share.
   *
   * @param segments how many the names of children hash to
   * @param force whether an entry is written only once the disk has it, so that it outlives a loss of power too
   */
  public static Store in(Path directory, String cluster, int segments, boolean force, Clock clock) {
    Origin origin = new Origin(cluster, segments);
    return new Store(new JournalDirectory(directory, origin, force, clock), clock);
  }

  /**
   * A store in a table of a database, which all nodes share.
   *
   * @param dataSource is asked for each connection
   * @param segments how many the names of children hash to
   */
  public static Store in(
      Supplier<DataSource> dataSource, String cluster, int segments, Clock clock) {
    return new Store(new Database(dataSource, new Origin(cluster, segments)), clock);
  }

  /** Whether all nodes write to the same place, so that one of them is enough for each entry. */
  public boolean isShared() {
    return place.isShared();
  }

  /**
   * Gives what nodes have written in former lives of the cluster: of each key the newest entry.
   *
   * @param node the name of the node, unique in the cluster
   * @throws StartupException if there is nowhere to write to, or something that must not be forgotten and can't be read
   */
  public Map<String, byte[]> open(String node) {
    Place.Opened opened = place.open(node);
    writer = new StoreWriter(node, opened.medium(), clock);
    return opened.entries();
  }

  /**
   * Writes all that the node has, after which what its former lives have written is not needed any more; and does so again whenever the place
   * needs it. Returns once it is done, or has failed; then the user is told, and it is tried again.
   */
  public void keep(Entries present) {
    StoreWriter open = writer;
    if (open != null) {
      open.begin(present);
    }
  }

  /** Writes an entry; done once it outlives this process, or the user was told that nothing can be written now. Never fails. */
  public CompletionStage<Void> write(String key, byte[] entry) {
    StoreWriter open = writer;
    return open == null ? CompletableFuture.completedFuture(null) : open.write(key, entry);
  }

  /** Removes an entry, where that is not done by writing anew what there is; done as {@link #write} is. */
  public CompletionStage<Void> remove(String key) {
    return isShared() ? write(key, Medium.REMOVED) : CompletableFuture.completedFuture(null);
  }

  /** The data source of a database store; empty for a directory. */
  public Optional<Supplier<DataSource>> dataSource() {
    return place instanceof Database database
        ? Optional.of(database.dataSource())
        : Optional.empty();
  }

  /** The current problems of the store, as this node sees them. Never blocks. */
  public List<Problem> problems() {
    StoreWriter open = writer;
    return open == null ? List.of() : open.problems();
  }

  /** Returns once all is written. */
  public void close() {
    StoreWriter open = writer;
    writer = null;
    if (open != null) {
      open.close();
    }
  }

  /** All entries that a node has at some moment. */
  @FunctionalInterface
  public interface Entries {
    void forEach(BiConsumer<String, byte[]> action);
  }
}
