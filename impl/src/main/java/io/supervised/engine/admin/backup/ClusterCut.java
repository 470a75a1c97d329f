package io.supervised.engine.admin.backup;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.operator.RecordedWrites;
import io.supervised.engine.operator.RecordedWrites.Status;
import io.supervised.engine.operator.RecordedWrites.Step;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.TombstoneHorizon;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/**
 * One attempt to copy the registry as of one moment. The members record their writes while this node reads all keys. Each then seals its record, and
 * acknowledges no write until all have done so. The keys that were read, overlaid with the sealed writes, therefore contain every write that was
 * acknowledged before one of them began. Not thread-safe.
 */
final class ClusterCut {

  private static final int PAUSES = 10;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final UUID id = UUID.randomUUID();
  private final BackupContext node;
  private final ChildRegistry registry;
  private final Epoch epoch;
  private final List<String> members;
  private final RegistryImage image;
  private final IntConsumer progress;
  private long polled = System.nanoTime();
  private boolean disturbed;

  /** {@code progress} receives the percentage of the keys that have been read. */
  ClusterCut(BackupContext node, State state, RegistryImage image, IntConsumer progress) {
    this.node = node;
    this.registry = node.registry();
    this.epoch = state.base();
    this.members = state.members().stream().map(Member::name).toList();
    this.image = image;
    this.progress = progress;
  }

  /** Fills the image, which is no cut if this method throws. */
  void take() {
    try {
      askAll(Step.BEGIN);
      // in this order, because the data grid drops an entry only after the archive has it
      int gridPercent = registry.archive().isPresent() ? 10 : 100;
      for (int segment = 0; segment < node.segments(); segment++) {
        readSegment(segment);
        advance(gridPercent * (segment + 1) / node.segments());
      }
      registry.archive().ifPresent(archive -> readArchive(archive, gridPercent));
      seal();
      members.forEach(member -> fetch(member, Step.TAKE));
    } catch (RuntimeException failed) {
      if (!isDisturbed()) {
        askAll(Step.END); // a read can fail before the epoch shows that a member has died
      }
      throw failed;
    } finally {
      var _ = sendAll(Step.END);
    }
  }

  /** Whether a failure may be due to a member that has failed, joined or left, so that another attempt can succeed. */
  boolean isDisturbed() {
    return disturbed || !node.state().get().base().equals(epoch);
  }

  private void readSegment(int segment) {
    TombstoneHorizon horizon = node.lookup().horizon(segment);
    var _ = registry.guard().read(segment, () -> {
      registry.listings().forEachFrameIn(segment, (key, entry) -> {
        if (!isOutdatedCopy(key, entry, horizon)) {
          image.add(key, entry);
        }
      });
      return true;
    });
  }

  private boolean isOutdatedCopy(String key, byte[] entry, TombstoneHorizon horizon) {
    return registry.archive().isPresent()
        && EntryCodec.mayBePassivated(entry)
        && ArchiveReader.covers(key)
        && horizon.hidesCopy(EntryCodec.readOrUnreadable(key, entry));
  }

  private void readArchive(ArchiveReader archive, int from) {
    AtomicLong total = new AtomicLong();
    AtomicLong read = new AtomicLong();
    archive.forEach(total::set, (key, row) -> {
      image.add(key, row);
      long rows = read.incrementAndGet();
      advance(from + (int) ((100 - from) * rows / Math.max(rows, total.get())));
    });
  }

  /** The polls bound the memory of the members, and end the attempt soon after one has failed. */
  private void advance(int percent) {
    progress.accept(percent);
    if (System.nanoTime() - polled > POLL_INTERVAL.toNanos()) {
      members.forEach(member -> fetch(member, Step.POLL));
      polled = System.nanoTime();
    }
  }

  private void seal() {
    for (int pause = 0; pause < PAUSES; pause++) {
      askAll(Step.PAUSE);
      if (!askAll(Step.RESUME).contains(Status.LATE)) {
        return;
      }
      node.rest();
    }
    throw BackupLog.LOG.noPause(PAUSES);
  }

  private void fetch(String member, Step first) {
    ByteArrayOutputStream batch = new ByteArrayOutputStream();
    RecordedWrites piece = await(member, send(member, first));
    while (piece.bytes().length > 0) {
      batch.writeBytes(piece.bytes());
      if (piece.status() == Status.DONE) {
        var _ = WireInput.decode(batch.toByteArray(), in -> {
          while (in.remaining() > 0) {
            image.add(in.readUTF(), in.readBytes());
          }
          return true;
        });
        batch.reset();
      }
      piece = await(member, send(member, Step.TAKE));
    }
  }

  private List<Status> askAll(Step step) {
    return sendAll(step).entrySet().stream()
        .map(reply -> await(reply.getKey(), reply.getValue()).status())
        .toList();
  }

  private Map<String, CompletableFuture<RecordedWrites>> sendAll(Step step) {
    Map<String, CompletableFuture<RecordedWrites>> replies = new LinkedHashMap<>();
    members.forEach(member -> replies.put(member, send(member, step)));
    return replies;
  }

  private CompletableFuture<RecordedWrites> send(String member, Step step) {
    return node.ask(member, operator -> operator.recordWrites(id, epoch.toString(), step))
        .exceptionally(failed -> {
          BackupLog.LOG.debugf(failed, "node '%s' has not taken the step %s", member, step);
          return RecordedWrites.of(Status.LOST);
        });
  }

  private RecordedWrites await(String member, CompletableFuture<RecordedWrites> pending) {
    RecordedWrites reply = node.await(pending, () -> {
      if (isDisturbed()) {
        pending.complete(RecordedWrites.of(Status.LOST));
      }
    });
    if (reply.status() == Status.LOST) {
      disturbed = true;
      throw BackupLog.LOG.membersChanged(member);
    } else if (reply.status() == Status.OVERFLOWED) {
      throw BackupLog.LOG.tooManyWrites(member);
    }
    return reply;
  }
}
