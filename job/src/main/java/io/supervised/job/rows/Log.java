package io.supervised.job.rows;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that have left the commit but are in no run yet, in a ring of pages. A slot counts from the commit that names it,
 * and is written again only once a commit without it is durable. Not thread-safe.
 */
final class Log {

  static final int RING = 128;

  private static final byte[] NONE = {};

  private final Host host;
  private final CommitCounter commits;
  private final long epoch;

  /** The slots from one number up to, but without, the other count. Those before {@code erased} hold no data. */
  private long erased;

  private long from;
  private long to;

  /** The slots before this one may be written again. It becomes {@code from} once the commit {@code freedIn} is durable. */
  private long free = Long.MIN_VALUE;

  private long freedIn = 1;

  /** The content of the slot {@code to}, which stays in the commit until it is written. */
  private byte[] unwritten = NONE;

  private @Nullable Task<Boolean> write;
  private @Nullable Task<Long> erasure;

  Log(Host host, CommitCounter commits, long epoch) {
    this.host = host;
    this.commits = commits;
    this.epoch = epoch;
  }

  /** Returns the changes of the slot that was not written yet. */
  List<Change> read(Input manifest) {
    erased = manifest.number();
    from = manifest.number();
    to = manifest.number();
    return Change.decode(manifest.bytes());
  }

  void write(Output manifest) {
    manifest.number(erased).number(from).number(to).bytes(unwritten);
  }

  private static String nameOf(long slot) {
    return "log/" + Math.floorMod(slot, RING);
  }

  /** Passes on the changes of all slots in their order, and the exception for each that is lost. */
  void replay(Consumer<Change> changes, Consumer<LostPageException> lost) {
    ReadAhead slots =
        new ReadAhead(host, LongStream.range(from, to).mapToObj(Log::nameOf).toList());
    for (long slot = from; slot < to; slot++) {
      Page page = Page.decode(Long.toString(slot), slots.read(nameOf(slot)));
      if (page == null) {
        lost.accept(new LostPageException(nameOf(slot), KeyRange.ALL));
      } else {
        page.entries().forEach(changes);
      }
    }
  }

  /** Whether {@link #append} may be called. The first durable commit has the epoch, which fences earlier openings. */
  boolean hasRoom(long now) {
    if (write == null && free != from && commits.isDurable(freedIn, now)) {
      free = from;
    }
    return write == null && to < free + RING;
  }

  void append(byte[] changes, long now) {
    long slot = to;
    unwritten = changes;
    write = new Task<>(
        host, () -> store(slot, Page.encode(Long.toString(slot), 0, changes)) || superseded(slot));
    settle(now);
  }

  private boolean store(long slot, byte[] content) {
    return host.store().write(nameOf(slot), new PageStore.Version(epoch, slot), content);
  }

  private static boolean superseded(long slot) {
    throw new IllegalStateException("a later owner has written " + nameOf(slot));
  }

  void settle(long now) {
    if (write != null && write.poll(now).isPresent()) {
      write = null;
      unwritten = NONE;
      to++;
    }
  }

  boolean isWriting() {
    return write != null;
  }

  int unwrittenSize() {
    return unwritten.length;
  }

  long from() {
    return from;
  }

  long to() {
    return to;
  }

  /** Gives up the slots before one, because a run has their changes. */
  void dropBefore(long slot) {
    from = slot;
    freedIn = commits.next();
  }

  /** Overwrites the slots before one, which must be given up, and returns whether that is done. */
  boolean erase(long before, long now) {
    if (erasure == null && erased < before && commits.isDurable(freedIn, now)) {
      long first = to - RING; // a former owner may have written slots that no durable commit names
      erasure = new Task<>(host, () -> {
        LongStream.range(first, before)
            .filter(slot -> requireNonNullElse(host.store().read(nameOf(slot)), NONE).length > 0)
            .forEach(slot -> store(slot, NONE));
        return before;
      });
    }
    Optional.ofNullable(erasure).flatMap(task -> task.poll(now)).ifPresent(end -> {
      erased = end;
      erasure = null;
    });
    return erased >= before;
  }

  boolean holdsData() {
    return erased < to || write != null;
  }

  Optional<Throwable> failure() {
    return Stream.of(write, erasure)
        .filter(Objects::nonNull)
        .flatMap(task -> task.failure().stream())
        .findFirst();
  }
}
