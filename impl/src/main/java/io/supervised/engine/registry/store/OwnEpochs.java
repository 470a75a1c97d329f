package io.supervised.engine.registry.store;

import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.registry.EntryCodec;
import java.util.Collections;
import java.util.Set;

/** The latest epochs that this node has installed. A second cluster has none of their grants. Thread-safe. */
final class OwnEpochs {

  private static final int CAPACITY = 64;

  private final Set<Epoch> epochs = Collections.newSetFromMap(new BoundedMap<>(CAPACITY));

  synchronized void add(Epoch epoch) {
    epochs.add(epoch);
  }

  /** Whether an entry with this {@link EntryCodec#newness} was written under a grant of one of the epochs. */
  synchronized boolean haveWritten(String newness) {
    return epochs.stream().anyMatch(epoch -> EntryCodec.isWrittenIn(epoch, newness));
  }
}
