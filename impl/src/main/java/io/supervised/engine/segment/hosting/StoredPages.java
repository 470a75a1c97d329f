package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.ledger.BacklogPage;
import io.supervised.engine.child.ledger.ReceiptKind;
import io.supervised.engine.child.ledger.ReceiptPage;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.SegmentLog;
import java.util.List;
import java.util.stream.Stream;

/** The entries with the older receipts and the backlog page of one child in one segment. Reads block. */
record StoredPages(
    ChildRegistry registry,
    SegmentReader reader,
    SegmentThreads threads,
    int segment,
    String child) {
  String name(String page) {
    return RegistryLookup.pageName(segment, child, page);
  }

  byte[] read(String page) {
    return new RegistryLookup(registry, reader::homeOf).page(segment, child, page);
  }

  /** The state with all its receipts, for another segment. */
  DesiredState.SavedState inline(DesiredState.SavedState kept) {
    return new DesiredState.SavedState(
        kept.startId(), ReceiptPage.inline(kept.state(), this::read));
  }

  /** Removes the pages that were written before a version, in the background. One that remains is never used again. */
  void removeBefore(Version version) {
    threads.read(
        () -> {
          List<String> keys = Stream.concat(
                  Stream.of(ReceiptKind.values())
                      .flatMap(kind -> keys(Stream.iterate(0, slot -> slot + 1).map(kind::page))),
                  keys(BacklogPage.SLOTS.stream()))
              .toList();
          registry.purge(keys, new TombstoneHorizon(version));
          return keys;
        },
        removed -> {},
        failed -> SegmentLog.LOG.debugf(failed, "receipts of '%s' not removed", child));
  }

  private Stream<String> keys(Stream<String> pages) {
    return pages
        .map(page -> RegistryKey.stateOf(reader.key(segment, name(page))))
        .takeWhile(key -> registry.readFrame(key, Consistency.AVAILABLE).isPresent());
  }
}
