package io.supervised.engine.segment.hosting;

import io.supervised.engine.core.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.WriteListener;

/** Notifies each segment of the outcomes of its writes, both of child entries and of states. Thread-safe. */
record SegmentWriteListener(SegmentHost host) implements WriteListener {

  @Override
  public void written(String key, Version version, GridView before, GridView after) {
    int number = host.reader().segmentOfKey(key);
    host.onHostedDirectly(number, segment -> {
      String child = name(key);
      if (RegistryKey.isState(key)) {
        segment.states().pendingWrites().written(child, version, before, after);
      } else {
        segment.supervisor().written(child, version, before, after);
        segment.storage().writes.done(child, version);
      }
      host.events().written(child);
      segment.closing.releaseIfWritten();
    });
  }

  @Override
  public void notStored(String key, Version version, GridView before, GridView after) {
    host.onHosted(host.reader().segmentOfKey(key), segment -> {
      if (RegistryKey.isState(key)) {
        segment.states().pendingWrites().notStored(name(key), version, before, after);
        segment.closing.releaseIfWritten();
      } else {
        segment.operations().notStored(name(key));
      }
    });
  }

  @Override
  public void superseded(String key, Version version, ChildEntry by) {
    host.onHosted(host.reader().segmentOfKey(key), segment -> {
      if (RegistryKey.isState(key)) {
        segment.states().pendingWrites().superseded(name(key), version, by.written());
      } else {
        segment.supervisor().superseded(name(key), by);
        segment.storage().writes.done(name(key), by.written());
      }
      segment.closing.releaseIfWritten();
    });
  }

  private static String name(String key) {
    return RegistryKey.name(RegistryKey.childOf(key));
  }
}
