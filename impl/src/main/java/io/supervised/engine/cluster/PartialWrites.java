package io.supervised.engine.cluster;

import io.supervised.engine.registry.replica.BinaryDelta;
import org.infinispan.functional.EntryView.ReadWriteEntryView;
import org.infinispan.util.function.SerializableFunction;

/** Applies the deltas that nodes of release 95a146de send through the data grid during a rolling upgrade. */
final class PartialWrites {
  private PartialWrites() {}

  /** It is serialized by the names of this class and of the lambda that the compiler generates for this method, which must not change. */
  static SerializableFunction<ReadWriteEntryView<String, byte[]>, Boolean> applying(
      byte[] difference) {
    return entry -> {
      entry.set(BinaryDelta.apply(difference, entry.get()));
      return true;
    };
  }
}
