package io.supervised.engine.node.loop;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.FormatLevels;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Derives the format level from the current epoch. An evicted node keeps its last level until it is admitted again. */
public final class EpochFormatGate implements FormatGate {
  private record Cached(@Nullable Epoch epoch, int level) {}

  private final Supplier<State> state;
  private volatile Cached cached = new Cached(null, BASELINE);

  public EpochFormatGate(Supplier<State> state) {
    this.state = state;
  }

  @Override
  public int level() {
    EpochRecord current = state.get().epoch();
    Cached known = cached;
    if (current != null && !current.epoch().equals(known.epoch())) {
      known = new Cached(current.epoch(), FormatLevels.of(current));
      cached = known;
    }
    return known.level();
  }
}
