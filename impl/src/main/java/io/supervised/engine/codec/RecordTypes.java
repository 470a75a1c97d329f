package io.supervised.engine.codec;

/** Caches the reflection data of record classes, without retaining their class loaders. Thread-safe. */
final class RecordTypes {

  private final ClassValue<RecordType> types = new ClassValue<>() {
    @Override
    protected RecordType computeValue(Class<?> type) {
      return RecordType.of(type);
    }
  };

  /** Returns the reflection data of a record class. */
  RecordType get(Class<?> type) {
    return types.get(type);
  }
}
