package io.supervised.engine.call.admission;

import io.supervised.engine.codec.SizeEstimate;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** The estimated heap of an outgoing call. It must not change once the call has asked for admission. */
public final class CallSize implements SizeEstimate {

  /** The estimated heap of a call without its arguments. */
  static final int CALL_BYTES = 768;

  /** A shorter text counts for each call, because tracking it would cost about as much as it saves. */
  private static final int MIN_SHARED_LENGTH = 256;

  private long ownBytes = CALL_BYTES;
  private Set<String> sharedTexts = Collections.emptySet();

  @Override
  public void add(long bytes) {
    ownBytes += bytes;
  }

  @Override
  public void markShared(String text) {
    if (text.length() >= MIN_SHARED_LENGTH) {
      if (sharedTexts.isEmpty()) {
        sharedTexts = Collections.newSetFromMap(new IdentityHashMap<>(1));
      }
      sharedTexts.add(text);
      ownBytes -= text.length();
    }
  }

  @Override
  public void reset() {
    ownBytes = CALL_BYTES;
    sharedTexts = Collections.emptySet();
  }

  /** The bytes without the shared texts. */
  long ownBytes() {
    return ownBytes;
  }

  /** The texts that other calls may retain too. */
  Set<String> sharedTexts() {
    return sharedTexts;
  }
}
