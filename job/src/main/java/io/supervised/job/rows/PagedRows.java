package io.supervised.job.rows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rows whose owner stores only a small <i>commit</i>. That has the latest changes, and names the slots of the {@link Log} and the
 * {@link RunSet runs} that have the others. Pages are written and deleted in the background, so a commit is one write.
 *
 * <p>The owner discards an instance after an exception or a commit that it has not stored, and opens the last commit again. A read
 * throws {@link LostPageException} if it needs such a page. Not thread-safe.
 */
public final class PagedRows implements Rows {

  private static final int FORMAT = 1;

  /** How long a page may still hold a value that was deleted or replaced. */
  private static final long TIDY_MILLIS = Duration.ofDays(1).toMillis();

  /** The deletions that a scan passes without remembering them. */
  private static final int FEW_DELETIONS = 4;

  /** The steps that remove all deleted values from the pages. */
  private enum Tidying {
    IDLE,
    FLUSH,
    MERGE,
    ERASE
  }

  private final Host host;
  private final long epoch;
  private final CommitCounter commits;
  private final Log log;
  private final RunSet runs;
  private Gaps gaps = new Gaps();

  /** The changes that only the commit has. */
  private HeapLayer tail = new HeapLayer();

  /** Those of the slots from {@code frozenTo}. */
  private HeapLayer table = new HeapLayer();

  /** Those of the earlier slots, while their run is written. */
  private HeapLayer frozen = new HeapLayer();

  private long frozenTo;

  /** In epoch milliseconds; 0 if no page has a deleted value. */
  private long tidyAt;

  private Tidying tidying = Tidying.IDLE;
  private long tidyTo;

  /**
   * Opens a commit. Blocks.
   *
   * @param stored empty for new rows
   * @param now in epoch milliseconds
   * @param lost gets the exception for each lost slot of the log, and usually throws it
   */
  public PagedRows(Host host, byte[] stored, long now, Consumer<LostPageException> lost) {
    Input manifest = new Input(stored);
    if (manifest.hasMore() && manifest.number() != FORMAT) {
      throw new IllegalStateException("a later release has written the rows");
    }
    this.host = host;
    this.epoch = Math.max(now, manifest.hasMore() ? manifest.number() + 1 : 0);
    this.commits = new CommitCounter(host);
    this.log = new Log(host, commits, epoch);
    this.runs = new RunSet(host, commits, epoch);
    if (manifest.hasMore()) {
      tidyAt = manifest.number();
      runs.read(manifest);
      log.read(manifest).forEach(tail::add);
      Change.decode(manifest.bytes()).forEach(tail::add);
      log.replay(table::add, lost);
      frozenTo = log.from();
    }
  }

  /** Differs between the openings whose commits are stored. */
  public long epoch() {
    return epoch;
  }

  private List<Layer> layers() {
    List<Layer> layers = new ArrayList<>(List.of(tail, table, frozen));
    layers.addAll(runs.layers());
    return layers;
  }

  @Override
  public byte @Nullable [] get(String key) {
    for (Layer layer : layers()) {
      Change change = layer.find(key);
      if (change != null) {
        return change.value();
      }
    }
    return null;
  }

  @Override
  public void insert(String key, byte[] value) {
    gaps.fill(key);
    tail.add(new Change(key, value, true));
  }

  @Override
  public void put(String key, byte[] value) {
    gaps.fill(key);
    tail.add(new Change(key, value, false));
  }

  @Override
  public void delete(String key) {
    tail.add(new Change(key, null, false));
  }

  @Override
  public List<Row> ascending(String from, String to, int limit) {
    List<Row> found = new ArrayList<>();
    String gapStart = from;
    int deletions = 0;
    MergedChanges changes = upFrom(gaps.skip(from), to);
    while (found.size() < limit) {
      Change change = changes.next();
      if (change == null || change.key().compareTo(to) >= 0) {
        if (gapStart.compareTo(to) < 0 && (deletions > FEW_DELETIONS || found.isEmpty())) {
          gaps.add(gapStart, to);
        }
        break;
      } else if (change.value() != null) {
        if (deletions > FEW_DELETIONS) {
          gaps.add(gapStart, change.key());
        }
        found.add(new Row(change.key(), change.value()));
        gapStart = Rows.after(change.key());
        deletions = 0;
      } else if (++deletions > FEW_DELETIONS && !gaps.skip(change.key()).equals(change.key())) {
        changes = upFrom(gaps.skip(change.key()), to);
      }
    }
    return found;
  }

  private MergedChanges upFrom(String key, String to) {
    List<Iterator<Change>> sources = new ArrayList<>();
    if (key.compareTo(to) < 0) {
      layers().forEach(layer -> sources.add(layer.upFrom(key)));
    }
    return new MergedChanges(sources, true);
  }

  @Override
  public List<Row> descending(String from, String to, int limit) {
    String end = gaps.skip(from);
    List<Row> found = new ArrayList<>();
    MergedChanges changes =
        new MergedChanges(layers().stream().map(layer -> layer.downFrom(to)).toList(), false);
    while (found.size() < limit) {
      Change change = changes.next();
      if (change == null || change.key().compareTo(end) < 0) {
        break;
      } else if (change.value() != null) {
        found.add(new Row(change.key(), change.value()));
      }
    }
    return found;
  }

  @Override
  public boolean isFull() {
    return tail.size() > host.fullSize() || tail.size() + log.unwrittenSize() > 2 * host.fullSize();
  }

  @Override
  public boolean isBusy() {
    return tail.size() > host.fullSize() / 2 || isFull();
  }

  /**
   * Adopts the background work that has ended, starts further work, and returns what the owner must store. It does not block.
   *
   * @param now in epoch milliseconds
   */
  public byte[] commit(long now) {
    advance(now);
    commits.committed();
    return snapshot();
  }

  /** As {@link #commit}, but without any background work, for rows that are then closed. */
  public byte[] snapshot() {
    Output manifest = new Output().number(FORMAT).number(epoch).number(tidyAt);
    runs.write(manifest);
    log.write(manifest);
    return manifest.bytes(Change.encode(tail.changes())).toBytes();
  }

  private void advance(long now) {
    log.settle(now);
    advanceRuns(now);
    tidy(now);
    long slots = log.to() - frozenTo;
    if (!runs.isFlushing()
        && !log.isWriting()
        && slots > 0
        && (table.size() >= host.tableSize() || slots >= Log.RING / 2 || frozenTo < tidyTo)) {
      frozen = table;
      table = new HeapLayer();
      frozenTo = log.to();
      runs.flush(frozen);
    }
    if (tail.size() >= host.slotSize() && log.hasRoom(now)) {
      cutTail(now);
    }
    advanceRuns(now);
  }

  /** One commit names a new run and drops its slots, or an opening would apply their changes twice. */
  private void advanceRuns(long now) {
    boolean wasFlushing = runs.isFlushing();
    runs.advance(now);
    if (wasFlushing && !runs.isFlushing()) {
      frozen = new HeapLayer();
      log.dropBefore(frozenTo);
    }
  }

  private void cutTail(long now) {
    tail.changes().forEach(table::add);
    log.append(Change.encode(tail.changes()), now);
    tail = new HeapLayer();
  }

  private void tidy(long now) {
    if (tidyAt == 0
        && (log.holdsData()
            || runs.hasHiddenRows()
            || tail.changes().stream().anyMatch(this::hidesStoredRow))) {
      tidyAt = now + TIDY_MILLIS;
    }
    if (tidying == Tidying.IDLE && tidyAt != 0 && tidyAt <= now && log.hasRoom(now)) {
      tidyTo = log.to() + 1;
      cutTail(now);
      tidying = Tidying.FLUSH;
    }
    if (tidying == Tidying.FLUSH && log.from() >= tidyTo && runs.mergeAll()) {
      tidying = Tidying.MERGE;
    }
    if (tidying == Tidying.MERGE && !runs.isMerging()) {
      tidying = Tidying.ERASE;
    }
    if (tidying == Tidying.ERASE && log.erase(tidyTo, now)) {
      tidying = Tidying.IDLE;
      tidyAt = 0;
    }
  }

  private boolean hidesStoredRow(Change change) {
    return !change.fresh() && !runs.layers().isEmpty();
  }

  /** When a commit is due although nothing changes, in epoch milliseconds. It has passed while such work is in progress. */
  public OptionalLong upkeepAt() {
    return tidyAt == 0 ? OptionalLong.empty() : OptionalLong.of(tidyAt);
  }

  /** Why background work has failed. A commit repeats it a second later. */
  public Optional<Throwable> failure() {
    return runs.failure().or(log::failure).or(commits::failure);
  }

  /**
   * Continues without the lost pages, which may bring back older versions of their rows. It reads all pages, and blocks. No commit
   * may have preceded it.
   *
   * @param lostSlots whether the opening has reported any
   * @param repair may change any number of rows. Its argument tells whether a row with some key may be lost or outdated.
   */
  public void acceptLoss(boolean lostSlots, Consumer<Predicate<String>> repair) {
    List<KeyRange> lost = new ArrayList<>();
    runs.rewrite(List.of(tail, table), lost::add);
    log.dropBefore(log.to());
    frozenTo = log.to();
    table = new HeapLayer();
    tail = new HeapLayer();
    gaps = new Gaps();
    // A lost slot may have changed or deleted any row.
    repair.accept(key -> lostSlots || lost.stream().anyMatch(range -> range.contains(key)));
    runs.flushNow(tail);
    tail = new HeapLayer();
  }

  /** Frees the cached pages. */
  public void close() {
    runs.close();
  }
}
