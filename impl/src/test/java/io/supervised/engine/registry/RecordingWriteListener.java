package io.supervised.engine.registry;

import io.supervised.engine.core.member.GridView;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** Records the outcomes of writes. */
final class RecordingWriteListener implements WriteListener {
  final AtomicBoolean outOfMemory = new AtomicBoolean();
  final List<String> written = new CopyOnWriteArrayList<>();
  final List<String> superseded = new CopyOnWriteArrayList<>();
  final Map<String, ChildEntry> supersededBy = new ConcurrentHashMap<>();

  @Override
  public void written(String child, Version version, GridView before, GridView after) {
    if (outOfMemory.getAndSet(false)) {
      throw new OutOfMemoryError("made up");
    }
    written.add(child + " " + version + " " + before.topology() + " " + after.topology());
  }

  @Override
  public void superseded(String child, Version version, ChildEntry by) {
    superseded.add(child);
    supersededBy.put(child, by);
  }
}
