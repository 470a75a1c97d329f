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
    String child = RegistryKey.name(RegistryKey.childOf(key));
    int number = host.reader().segmentOfKey(key);
    if (RegistryKey.isState(key)) { // a caller waits for it
      host.onHostedDirectly(number, segment -> segment.stateWritten(child, version, before, after));
    } else {
      host.onHosted(number, segment -> segment.written(child, version, before, after));
    }
  }

  @Override
  public void notStored(String key, Version version, GridView before, GridView after) {
    String child = RegistryKey.name(RegistryKey.childOf(key));
    host.onHosted(host.reader().segmentOfKey(key), segment -> {
      if (RegistryKey.isState(key)) {
        segment.stateNotStored(child, version, before, after);
      } else {
        segment.operations().notStored(child);
      }
    });
  }

  @Override
  public void superseded(String key, Version version, ChildEntry by) {
    String child = RegistryKey.name(RegistryKey.childOf(key));
    host.onHosted(host.reader().segmentOfKey(key), segment -> {
      if (RegistryKey.isState(key)) {
        segment.stateSuperseded(child, version, by);
      } else {
        segment.superseded(child, by);
      }
    });
  }
}
