package io.supervised.engine.registry;

/** Encoded entries of one child. */
public final class TestFrames {

  /** The offset of the desired state in these entries: after the format, an empty decision version, and a write version with proposer {@code p}. */
  static final int DESIRED_STATE_OFFSET = 1 + (8 + 2 + 8 + 8 + 8) + (8 + 3 + 8 + 8 + 8);

  /** The trailing bytes of a state that previous versions did not write: the move history, and the round in which its lineage began. */
  static final int LINEAGE_BYTES = (8 + 16 + 8 + 2 + 8 + 8) + 8;

  private TestFrames() {}

  public static byte[] running(long grant) {
    return EntryCodec.of(TestEntries.active("cart-1", grant));
  }

  public static byte[] stopped(long grant) {
    return EntryCodec.of(TestEntries.restarting("cart-1", grant));
  }

  /** A state that was saved in one round, and whose lineage began in another. */
  public static byte[] savedStateIn(long round, long originRound) {
    return EntryCodec.of(TestEntries.savedStateIn(round, originRound));
  }

  /** An entry in the format of a newer version. */
  public static byte[] ofNewerFormat() {
    byte[] frame = running(1);
    frame[0]++;
    return frame;
  }
}
