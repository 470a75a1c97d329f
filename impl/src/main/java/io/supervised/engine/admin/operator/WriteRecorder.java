package io.supervised.engine.admin.operator;

import io.supervised.engine.base.limit.Threshold;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.core.State;
import io.supervised.engine.operator.RecordedWrites;
import io.supervised.engine.operator.RecordedWrites.Status;
import io.supervised.engine.operator.RecordedWrites.Step;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Committer;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the newest write of each key that this node's segments make during a backup, and ends that record at the backup's cut. A recording is
 * valid for one epoch. No method blocks. Thread-safe.
 */
public final class WriteRecorder {

  private static final long PAUSE_MILLIS = 1_000;

  /** Ends the recording of a backup whose node has fallen silent. */
  private static final Duration IDLE_LIMIT = Duration.ofMinutes(5);

  private static final long IDLE_CHECK_MILLIS = 1_000;
  private static final int MAX_PIECE_BYTES = 1 << 20;
  private static final int ENTRY_BYTES = 400;

  private final long maxBytes = Runtime.getRuntime().maxMemory() / 8;
  private final Committer committer;
  private final SegmentHost segments;
  private final Supplier<State> state;
  private final int pieceBytes;
  private final Map<UUID, Recording> recordings = new ConcurrentHashMap<>();

  public WriteRecorder(
      Committer committer, SegmentHost segments, Supplier<State> state, int maxCallBytes) {
    this.committer = committer;
    this.segments = segments;
    this.state = state;
    this.pieceBytes = Math.min(Threshold.BACKUP_PIECE_BYTES.or(MAX_PIECE_BYTES), maxCallBytes / 4);
  }

  RecordedWrites perform(UUID id, String epoch, Step step) {
    Recording recording = step == Step.BEGIN ? new Recording(id, epoch) : recordings.get(id);
    if (recording == null || !recording.isCurrent()) {
      return RecordedWrites.of(Status.LOST);
    }
    recording.lastStep = System.nanoTime();
    return switch (step) {
      case BEGIN -> recording.begin();
      case POLL -> recording.poll();
      case PAUSE -> recording.pause();
      case RESUME -> recording.resume();
      case TAKE -> recording.take();
      case END -> recording.end();
    };
  }

  private static long sizeOf(@Nullable ChildEntry entry) {
    return entry == null
        ? 0L
        : ENTRY_BYTES + entry.stateOf(entry.desired().startId()).bytes().length;
  }

  private final class Recording implements Committer.Observer {

    private final UUID id;
    private final String epoch;

    /** The writes since the last seal. */
    private final Map<String, ChildEntry> open = new LinkedHashMap<>();

    /** The writes before it that have not been taken. */
    private final Map<String, ChildEntry> sealed = new LinkedHashMap<>();

    private ByteBuffer batch = ByteBuffer.allocate(0);
    private long bytes;
    private boolean overflowed;

    /** The acknowledgements that wait for the end of the present pause; null outside of one. */
    private @Nullable List<Runnable> held;

    private volatile long lastStep;

    Recording(UUID id, String epoch) {
      this.id = id;
      this.epoch = epoch;
    }

    boolean isCurrent() {
      return state.get().base().toString().equals(epoch);
    }

    /** A write that is in flight may reach the registry only after the backup has read its key. */
    RecordedWrites begin() {
      recordings.put(id, this);
      committer.observers().add(this);
      segments.forEachWriteInFlight(this::begun);
      endIfAbandoned();
      return RecordedWrites.of(Status.DONE);
    }

    private void endIfAbandoned() {
      if (!isCurrent() || System.nanoTime() - lastStep > IDLE_LIMIT.toNanos()) {
        var _ = end();
      } else if (recordings.containsKey(id)) {
        segments.threads().after(IDLE_CHECK_MILLIS, this::endIfAbandoned);
      }
    }

    @Override
    public synchronized void begun(String key, ChildEntry entry) {
      add(open, key, entry);
      overflowed |= bytes > maxBytes;
      if (overflowed) {
        open.clear();
        sealed.clear();
      }
    }

    private void add(Map<String, ChildEntry> writes, String key, ChildEntry entry) {
      ChildEntry present = writes.get(key);
      if (present == null || entry.isNewerThan(present)) {
        bytes += sizeOf(entry) - sizeOf(writes.put(key, entry));
      }
    }

    private void seal() {
      open.forEach((key, entry) -> {
        bytes -= sizeOf(entry);
        add(sealed, key, entry);
      });
      open.clear();
    }

    synchronized RecordedWrites poll() {
      if (bytes > maxBytes / 4) {
        seal();
      }
      return take();
    }

    synchronized RecordedWrites take() {
      if (overflowed) {
        return RecordedWrites.of(Status.OVERFLOWED);
      } else if (!batch.hasRemaining()) {
        batch = ByteBuffer.wrap(WireOutput.encode(this::writeBatch));
      }
      byte[] piece = new byte[Math.min(pieceBytes, batch.remaining())];
      batch.get(piece);
      return new RecordedWrites(batch.hasRemaining() ? Status.PARTIAL : Status.DONE, piece);
    }

    private void writeBatch(WireOutput out) {
      long until = bytes - pieceBytes;
      Iterator<Map.Entry<String, ChildEntry>> writes = sealed.entrySet().iterator();
      while (writes.hasNext() && bytes > until) {
        Map.Entry<String, ChildEntry> write = writes.next();
        out.writeUTF(write.getKey());
        out.writeBytes(EntryCodec.of(write.getValue()));
        bytes -= sizeOf(write.getValue());
        writes.remove();
      }
    }

    synchronized RecordedWrites pause() {
      seal();
      List<Runnable> pause = new ArrayList<>();
      held = pause;
      segments.threads().after(PAUSE_MILLIS, () -> release(pause));
      return RecordedWrites.of(Status.DONE);
    }

    @Override
    public synchronized boolean holds(Runnable acknowledgement) {
      return held != null && held.add(acknowledgement);
    }

    RecordedWrites resume() {
      List<Runnable> pause;
      boolean inTime;
      synchronized (this) {
        pause = held;
        inTime = pause != null || open.isEmpty();
      }
      release(pause);
      return RecordedWrites.of(inTime ? Status.DONE : Status.LATE);
    }

    /** Ends a pause, unless it has ended. */
    @SuppressWarnings("ReferenceEquality") // the list identifies its pause
    private void release(@Nullable List<Runnable> pause) {
      synchronized (this) {
        if (pause == null || pause != held) {
          return;
        }
        held = null;
      }
      pause.forEach(Runnable::run);
    }

    RecordedWrites end() {
      committer.observers().remove(this);
      recordings.remove(id);
      return resume();
    }
  }
}
