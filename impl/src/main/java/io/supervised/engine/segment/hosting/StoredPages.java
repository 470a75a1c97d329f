package io.supervised.engine.segment.hosting;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.ledger.RecordPages;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.segment.SegmentLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The entries with the older receipts and the backlog page of one child in one segment. Reads block. */
record StoredPages(SegmentServices shared, int segment, String child) {
  private static final Backoff RECHECK = new Backoff(500, 10_000);

  String name(String page) {
    return RegistryLookup.pageName(segment, child, page);
  }

  byte[] read(String page) {
    return new RegistryLookup(shared.registry, shared.reader::homeOf).page(segment, child, page);
  }

  /** The state with the content of its pages, for another segment. */
  DesiredState.SavedState inline(DesiredState.SavedState kept) {
    return new DesiredState.SavedState(
        kept.startId(), RecordPages.inline(kept.state(), this::read).logged(child));
  }

  /** Removes the pages that a horizon hides, in the background, and repeats that until the data grid and the database have none. */
  void removeBefore(TombstoneHorizon horizon) {
    shared.threads.read(
        () -> RecordPages.slots().flatMap(this::keys).toList(),
        keys -> remove(keys, horizon, 1),
        failed -> retry(() -> removeBefore(horizon), Backoff.PERSISTENT.millis(), failed));
  }

  /** The last pages go first, because a later search stops at the first gap. */
  private void remove(List<String> keys, TombstoneHorizon horizon, int round) {
    if (keys.isEmpty()) {
      return;
    }
    shared.threads.read(
        () -> {
          List<String> left = shared.registry.hiddenBy(horizon, keys);
          List<String> lastFirst = new ArrayList<>(left);
          Collections.reverse(lastFirst);
          var _ = shared.registry.purge(lastFirst, horizon); // the next round checks it
          return left;
        },
        left -> shared.threads.after(RECHECK.after(round), () -> remove(left, horizon, round + 1)),
        failed -> retry(() -> remove(keys, horizon, round + 1), RECHECK.after(round), failed));
  }

  private void retry(Runnable removal, long millis, Throwable failure) {
    SegmentLog.LOG.debugf(failure, "the receipts of '%s' are removed later", child);
    shared.threads.after(millis, removal);
  }

  /** The keys at which a search for pages begins. */
  Stream<String> firstKeys() {
    return RecordPages.slots().flatMap(series -> series.limit(1)).map(this::key);
  }

  private Stream<String> keys(Stream<String> pages) {
    return pages.map(this::key).takeWhile(this::exists);
  }

  private String key(String page) {
    return RegistryKey.stateOf(shared.reader.key(segment, name(page)));
  }

  private boolean exists(String key) {
    return shared.registry.readFrame(key, Consistency.AVAILABLE).isPresent();
  }
}
