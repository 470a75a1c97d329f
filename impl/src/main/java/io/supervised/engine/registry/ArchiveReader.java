package io.supervised.engine.registry;

import static java.util.Objects.requireNonNull;

import io.supervised.StateUnavailableException;
import io.supervised.engine.registry.log.RegistryLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link EntryArchive} for a {@link ChildRegistry}. Concurrent reads by key share one query, so a burst of activations takes one
 * connection. Every read except {@link #readLater} blocks, and throws {@link StateUnavailableException} if the archive cannot answer. Thread-safe.
 */
public final class ArchiveReader {

  private final EntryArchive archive;

  /** Fair, so that the callers of a finished query leave before the next one begins. */
  private final Lock querying = new ReentrantLock(true);

  private Batch collecting = new Batch();

  /** The reads of {@link #readLater} that have not begun. */
  private List<Request> requests = new ArrayList<>();

  private record Request(List<String> keys, CompletableFuture<Map<String, byte[]>> rows) {}

  private static final class Batch {
    final Set<String> keys = new HashSet<>();

    @Nullable
    Map<String, byte[]> rows;

    @Nullable
    StateUnavailableException failure;
  }

  ArchiveReader(EntryArchive archive) {
    this.archive = archive;
  }

  /** Whether the archive may have the only copy of a key. The entries that lead to placed children always stay in the data grid. */
  public static boolean covers(String key) {
    return RegistryKey.isPage(key)
        || !(RegistryKey.isInternal(key)
            || key.equals(RegistryKey.GROUPS)
            || RegistryKey.segment(RegistryKey.childOf(key)).isPresent());
  }

  /** As {@link EntryArchive#isIndexed}. Until then, the data grid has every entry. */
  public boolean isIndexed() {
    return archive.isIndexed();
  }

  /** As {@link EntryArchive#loss}. */
  public Optional<String> loss() {
    return archive.loss();
  }

  /** The rows of those keys that the archive {@linkplain #covers covers} and has. */
  Map<String, byte[]> read(Collection<String> keys) {
    List<String> covered = keys.stream().filter(ArchiveReader::covers).toList();
    return covered.isEmpty() ? Map.of() : select(covered, run(join(covered)));
  }

  private static Map<String, byte[]> select(List<String> keys, Map<String, byte[]> rows) {
    return keys.stream()
        .filter(rows::containsKey)
        .collect(
            Collectors.toMap(key -> key, key -> requireNonNull(rows.get(key)), (one, same) -> one));
  }

  /** As {@link #read}, but holds no thread while it waits. Completes on the archive's thread for lookups, or fails if that cannot be started. */
  CompletionStage<Map<String, byte[]>> readLater(Collection<String> keys) {
    List<String> covered = keys.stream().filter(ArchiveReader::covers).toList();
    if (covered.isEmpty()) {
      return CompletableFuture.completedStage(Map.of());
    }
    Request request = new Request(covered, new CompletableFuture<>());
    if (enqueue(request)) {
      try {
        archive.onLookupThread(this::serve);
      } catch (RuntimeException | Error rejected) { // an Error if no thread can be created
        takeRequests().forEach(each -> each.rows().completeExceptionally(rejected));
      }
    }
    return request.rows();
  }

  /** Returns whether it is the first, so that a task must be started. */
  private synchronized boolean enqueue(Request request) {
    return requests.add(request) && requests.size() == 1;
  }

  private synchronized List<Request> takeRequests() {
    List<Request> waiting = requests;
    requests = new ArrayList<>();
    return waiting;
  }

  /** Bypasses {@link #querying}, because a blocking read may hold that lock while it waits for this thread. */
  private void serve() {
    List<Request> waiting = takeRequests();
    try {
      Set<String> keys = new HashSet<>();
      waiting.forEach(request -> keys.addAll(request.keys()));
      Map<String, byte[]> rows = query(() -> archive.read(keys));
      waiting.forEach(request -> request.rows().complete(select(request.keys(), rows)));
    } catch (RuntimeException | Error failed) {
      waiting.forEach(request -> request.rows().completeExceptionally(failed));
    }
  }

  private synchronized Batch join(List<String> keys) {
    collecting.keys.addAll(keys);
    return collecting;
  }

  private synchronized void seal(Batch batch) {
    if (collecting == batch) {
      collecting = new Batch();
    }
  }

  /** If the caller that runs the query is interrupted, the next one repeats it. */
  private Map<String, byte[]> run(Batch batch) {
    try {
      querying.lockInterruptibly();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw new StateUnavailableException(RegistryLog.LOG.queryInterrupted());
    }
    try {
      if (batch.failure != null) {
        throw new StateUnavailableException(String.valueOf(batch.failure.getMessage()));
      } else if (batch.rows == null) {
        seal(batch); // a later caller must not get rows that were read before it asked
        batch.rows = query(() -> archive.read(batch.keys));
      }
      return batch.rows;
    } catch (StateUnavailableException failed) {
      if (!Thread.currentThread().isInterrupted()) {
        batch.failure = failed;
      }
      throw failed;
    } finally {
      querying.unlock();
    }
  }

  /** As {@link EntryArchive#entries}; none until the archive is indexed. */
  public Map<String, ChildEntry> entries(int segment, Collection<String> beans) {
    return isIndexed()
        ? new SegmentListing(query(() -> archive.entries(segment, beans)), 0).decoded()
        : Map.of();
  }

  /** As {@link EntryArchive#entriesFrom}, which requires an indexed archive. */
  List<Map<String, byte[]>> entriesFrom(
      int first, Collection<String> beans, String prefix, int children) {
    return query(() -> archive.entriesFrom(first, beans, prefix, children));
  }

  /** As {@link EntryArchive#forEach}, for the keys that the archive {@linkplain #covers covers}. */
  public void forEach(LongConsumer count, BiConsumer<String, byte[]> action) {
    query(() -> {
      archive.forEach(count, (key, row) -> {
        if (covers(key)) {
          action.accept(key, row);
        }
      });
      return true;
    });
  }

  /** As {@link EntryArchive#forEachDue}; visits nothing until the archive is indexed. */
  public void forEachDue(int segment, long fromMillis, BiPredicate<String, ChildEntry> more) {
    if (isIndexed()) {
      query(() -> {
        archive.forEachDue(
            segment,
            fromMillis,
            (key, row) -> more.test(key, EntryCodec.readOrUnreadable(key, row)));
        return true;
      });
    }
  }

  /** Runs one of the counts; empty until the archive is indexed. */
  <T> Optional<T> count(Function<EntryArchive, T> count) {
    return isIndexed() ? Optional.of(query(() -> count.apply(archive))) : Optional.empty();
  }

  /** As {@link EntryArchive#replace}, also for keys that the archive does not {@linkplain #covers cover}. */
  public Map<String, byte[]> replace(
      Collection<String> keys, UnaryOperator<Map<String, byte[]>> replacements) {
    return query(() -> archive.replace(keys, replacements));
  }

  /** Removes the rows of these keys that were written before a horizon. */
  void purge(Collection<String> keys, TombstoneHorizon horizon) {
    read(keys).forEach((key, row) -> {
      if (EntryCodec.read(key, row).filter(horizon::isAfterWriteOf).isPresent()) {
        var _ = archive.remove(key, row);
      }
    });
  }

  private static <T> T query(Supplier<T> query) {
    try {
      return query.get();
    } catch (IllegalStateException failed) {
      throw new StateUnavailableException(String.valueOf(failed.getMessage()));
    }
  }
}
