package io.supervised.engine.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A condition that any node announces to all by rewriting one entry. It ends when the entry stops changing, so a dead node cannot leave it
 * raised. The entry is the state of a child that cannot exist, which earlier versions carry along. Not thread-safe; may block.
 */
public final class SharedSignal {

  private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(4);

  private final ReplicatedMap map;
  private final String key;
  private final LongSupplier clock;
  private long raised;
  private long changed;
  private long seen = -1;

  /** The clock is monotonic, in nanoseconds. */
  public SharedSignal(ReplicatedMap map, String name, LongSupplier clock) {
    this.map = map;
    this.key = RegistryKey.stateOf("\u0005" + name);
    this.clock = clock;
    this.raised = clock.getAsLong() - REPEAT_NANOS;
    this.changed = clock.getAsLong() - EXPIRY_NANOS;
  }

  /** Must be repeated for as long as the condition lasts. */
  public void raise(String text) {
    if (clock.getAsLong() - raised >= REPEAT_NANOS) {
      raised = clock.getAsLong();
      byte[] present = map.get(key);
      Version next = new Version(Version.NONE.grant(), sequence(present) + 1);
      DesiredState content = new DesiredState.SavedState(
          DesiredState.NO_OPERATION, new Snapshot(1, text.getBytes(UTF_8)).withOldestLineage());
      var _ = map.replace(key, present, EntryCodec.of(new ChildEntry(content, next, next, null)));
    }
  }

  /** The latest text, if the signal was raised recently and after the first poll. */
  public Optional<String> poll() {
    byte[] present = map.get(key);
    long sequence = sequence(present);
    if (seen >= 0 && sequence != seen) {
      changed = clock.getAsLong();
    }
    seen = sequence;
    return Optional.ofNullable(present)
        .filter(frame -> clock.getAsLong() - changed < EXPIRY_NANOS)
        .flatMap(frame -> EntryCodec.read(key, frame))
        .map(entry -> new String(entry.stateOf(DesiredState.NO_OPERATION).bytes(), UTF_8));
  }

  private static long sequence(byte @Nullable [] frame) {
    return Optional.ofNullable(frame)
        .flatMap(EntryVersions::of)
        .map(versions -> versions.written().sequence())
        .orElse(0L);
  }
}
