package io.supervised.engine.registry.spill;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.log.StoreLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.ref.PhantomReference;
import java.lang.ref.ReferenceQueue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A scratch file of equal blocks. It is created on first use, for its owner only, and unlinked at once where the platform allows it, so that
 * it vanishes with the process. It is no {@code FileChannel}, which an interrupt of any reader would close. Thread-safe.
 */
public final class SpillFile implements AutoCloseable {

  static final int BLOCK = 32 << 10;

  /** The basis of the hash seeds of {@link SpillMap#ofSegment}. */
  final long seed = ThreadLocalRandom.current().nextLong();

  private final Path directory;
  private final Opener opener;
  private final BitSet used = new BitSet();
  private final Map<Object, List<Integer>> owners = new HashMap<>();
  private final ReferenceQueue<Object> unreachable = new ReferenceQueue<>();
  private @Nullable RandomAccessFile file;
  private @Nullable Path linked;
  private boolean closed;
  private volatile @Nullable Problem unwritable;
  private volatile @Nullable Problem damaged;

  /** Tests replace it to inject faults. */
  interface Opener {
    RandomAccessFile open(Path path) throws IOException;
  }

  public SpillFile(Path directory) {
    this(directory, path -> new RandomAccessFile(path.toFile(), "rw"));
  }

  SpillFile(Path directory, Opener opener) {
    this.directory = directory;
    this.opener = opener;
  }

  /** Returns the list for the blocks of an owner. They are reused once the owner is unreachable, if not freed before. */
  synchronized List<Integer> register(Object owner) {
    reclaim();
    List<Integer> blocks = new ArrayList<>();
    owners.put(new PhantomReference<>(owner, unreachable), blocks);
    return blocks;
  }

  private void reclaim() {
    for (Object gone = unreachable.poll(); gone != null; gone = unreachable.poll()) {
      free(requireNonNull(owners.remove(gone)));
    }
  }

  synchronized int allocate() {
    reclaim();
    int block = used.nextClearBit(0);
    used.set(block);
    return block;
  }

  synchronized void free(List<Integer> blocks) {
    blocks.forEach(used::clear);
    blocks.clear();
  }

  synchronized void write(long position, byte[] bytes, int offset, int length) throws IOException {
    try {
      at(position).write(bytes, offset, length);
    } catch (IOException failed) {
      if (unwritable == null && !closed) {
        unwritable =
            report("spill-failing", StoreLog.LOG.notWritable(directory, failed.toString()));
      }
      throw failed;
    }
  }

  synchronized void read(long position, byte[] bytes, int offset, int length) throws IOException {
    at(position).readFully(bytes, offset, length);
  }

  private RandomAccessFile at(long position) throws IOException {
    if (closed) {
      throw new IOException("the node has stopped");
    }
    if (file == null) {
      Path path = Files.createTempFile(directory, "supervised-", ".spill");
      try {
        file = opener.open(path);
      } finally {
        linked = path.toFile().delete() ? null : path;
      }
    }
    file.seek(position);
    return file;
  }

  /** Reports a failed read, and returns the exception for the reader. */
  synchronized UncheckedIOException damaged(IOException cause) {
    String message = StoreLog.LOG.notReadable(directory, cause.toString());
    if (damaged == null && !closed) {
      damaged = report("spill-damaged", message);
    }
    return new UncheckedIOException(message, cause);
  }

  private static Problem report(String kind, String message) {
    StoreLog.LOG.warn(message);
    return new Problem(kind, message, 1, Instant.now());
  }

  /** False from a failed write until {@link #recover} succeeds. */
  boolean isWritable() {
    return unwritable == null;
  }

  /** Returns true if the file was unwritable and can grow again. */
  synchronized boolean recover() {
    if (isWritable()) {
      return false;
    }
    try {
      write(Math.max(at(0).length(), (long) used.length() * BLOCK), new byte[BLOCK], 0, BLOCK);
      unwritable = null;
      return true;
    } catch (IOException stillFailing) {
      return false;
    }
  }

  /** Never blocks. */
  public List<Problem> problems() {
    return Stream.of(unwritable, damaged).filter(Objects::nonNull).toList();
  }

  @Override
  public synchronized void close() {
    closed = true;
    try {
      if (file != null) {
        file.close();
      }
      if (linked != null) {
        Files.deleteIfExists(linked);
      }
    } catch (IOException failed) {
      StoreLog.LOG.debug("spill file not removed", failed);
    }
  }
}
