package io.supervised.engine.codec;

/** Receives an estimate of the heap that the values of a local call retain. */
public interface SizeEstimate {

  SizeEstimate IGNORED = new SizeEstimate() {
    @Override
    public void add(long bytes) {}

    @Override
    public void markShared(String text) {}

    @Override
    public void reset() {}
  };

  void add(long bytes);

  /** Notes that a text is not copied. The added bytes include its length. */
  void markShared(String text);

  /** Discards the estimate, because the values are passed in another way. */
  void reset();
}
