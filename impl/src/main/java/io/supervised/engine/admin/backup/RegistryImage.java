package io.supervised.engine.admin.backup;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.TombstoneHorizon;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the registry that keeps the newest of the entries that were added for each key. It is divided into parts, each with all keys of its
 * children, so that only one part must be in memory. A large image moves to a temporary file. Not thread-safe.
 */
final class RegistryImage implements AutoCloseable {

  static final int PARTS = 1_024;
  static final int BUFFER_BYTES = 16 << 20;

  /** A block in the file begins with the position of the previous block of its part, and its own length. */
  private static final int HEADER = Long.BYTES + Integer.BYTES;

  private static final long NO_BLOCK = -1;

  private final RegistryLookup keys;
  private final int bufferBytes;
  private final WireOutput[] buffers = new WireOutput[PARTS];
  private final long[] lastBlocks = new long[PARTS];
  private final Map<String, byte[]> horizons = new HashMap<>();
  private final Map<String, byte[]> loaded = new HashMap<>();
  private long buffered;
  private @Nullable FileChannel file;

  /** Uses only the keys of the lookup, and never reads its registry. */
  RegistryImage(RegistryLookup keys, int bufferBytes) {
    this.keys = keys;
    this.bufferBytes = bufferBytes;
    Arrays.setAll(buffers, part -> new WireOutput());
    Arrays.fill(lastBlocks, NO_BLOCK);
  }

  void add(String key, byte[] entry) {
    if (TombstoneHorizon.isKey(key)) {
      keepNewer(horizons, key, entry);
      return;
    }
    WireOutput buffer = buffers[Math.floorMod(RegistryLookup.childHash(key), PARTS)];
    buffer.writeUTF(key);
    buffer.writeBytes(entry);
    buffered += key.length() + entry.length;
    if (buffered > bufferBytes) {
      try {
        flush();
      } catch (IOException failed) {
        throw notBuffered(failed);
      }
    }
  }

  private static RuntimeException notBuffered(IOException failed) {
    return BackupLog.LOG.imageNotBuffered(System.getProperty("java.io.tmpdir"), failed.toString());
  }

  private static void keepNewer(Map<String, byte[]> entries, String key, byte[] entry) {
    entries.merge(
        key, entry, (present, same) -> EntryCodec.isNewer(entry, present) ? entry : present);
  }

  private void flush() throws IOException {
    FileChannel target = file == null ? SpooledBackup.temporaryFile("supervised-backup-") : file;
    file = target;
    for (int part = 0; part < PARTS; part++) {
      byte[] content = buffers[part].toByteArray();
      if (content.length > 0) {
        ByteBuffer block = ByteBuffer.allocate(HEADER + content.length);
        block.putLong(lastBlocks[part]).putInt(content.length).put(content);
        lastBlocks[part] = target.position();
        Channels.newOutputStream(target).write(block.array());
        buffers[part] = new WireOutput();
      }
    }
    buffered = 0;
  }

  /** Makes a part the one that reads see, and returns its names. Nothing may be added afterwards. */
  List<String> load(int part) {
    loaded.clear();
    try {
      loadEntries(buffers[part].toByteArray());
      for (long block = lastBlocks[part]; file != null && block != NO_BLOCK; ) {
        DataInputStream in = new DataInputStream(Channels.newInputStream(file.position(block)));
        block = in.readLong();
        byte[] content = new byte[in.readInt()];
        in.readFully(content);
        loadEntries(content);
      }
    } catch (IOException failed) {
      throw notBuffered(failed);
    }
    return loaded.keySet().stream().filter(BackupContext::isName).toList();
  }

  private void loadEntries(byte[] bytes) throws IOException {
    for (WireInput in = new WireInput(bytes); in.remaining() > 0; ) {
      keepNewer(loaded, in.readUTF(), in.readBytes());
    }
  }

  /** A moving child may have arrived, and even left again, before its previous segment has recorded that. */
  int segmentOf(String name) {
    int segment = keys.homeOf().applyAsInt(name);
    Set<Integer> visited = new HashSet<>();
    while (visited.add(segment)) {
      ChildEntry entry = entryIn(segment, name).orElse(null);
      if (entry != null && entry.desired() instanceof DesiredState.Placed placed) {
        segment = placed.segment();
      } else if (entry != null
          && entry.desired() instanceof DesiredState.Moved moved
          && entryIn(moved.segment(), name)
              .filter(there -> there.moves() >= entry.moves())
              .isPresent()) {
        segment = moved.segment();
      } else {
        return segment;
      }
    }
    throw BackupLog.LOG.unsettled(name);
  }

  private Optional<ChildEntry> entryIn(int segment, String name) {
    return decode(loaded, keys.key(segment, name));
  }

  TombstoneHorizon horizon(int segment) {
    return segment == HeldSegments.LOCAL
        ? TombstoneHorizon.NONE
        : TombstoneHorizon.read(
            name -> decode(horizons, RegistryKey.stateOf(keys.key(segment, name))));
  }

  /** Returns a placeholder for an entry in the format of a newer version. */
  Optional<ChildEntry> read(String key) {
    return decode(loaded, key);
  }

  private static Optional<ChildEntry> decode(Map<String, byte[]> entries, String key) {
    return Optional.ofNullable(entries.get(key))
        .map(entry -> EntryCodec.readOrUnreadable(key, entry));
  }

  @Override
  public void close() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException failed) {
      BackupLog.LOG.debug("the image of a backup was not closed", failed);
    }
  }
}
