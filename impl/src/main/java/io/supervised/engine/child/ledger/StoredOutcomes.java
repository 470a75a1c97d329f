package io.supervised.engine.child.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the request and the outcome of a keyed call for its {@link Receipt}, and replays the outcome. It writes version 2 and reads
 * both versions. Thread-safe.
 */
public record StoredOutcomes(StoredValues values, Codec codec) {
  private static final int NULL = 0;
  private static final int RESULT = 1;
  private static final int THROWN = 2;
  private static final int UNFINISHED = 3;
  private static final int UNSERIALIZABLE = 4;

  /** A bit of the tag: the receipt has an {@link ExactFingerprint}, and its exception is compressed. */
  private static final int VERSION_2 = 0x40;

  /** The check of a new receipt. To be taken before the call, which may change its arguments. */
  public long fingerprint(Method method, @Nullable Object[] arguments) {
    return values.exactFingerprints(method, arguments).get(0);
  }

  /** Whether a call repeats the request of a receipt, by the rules of the receipt's version. */
  public boolean repeats(Receipt receipt, Method method, @Nullable Object[] arguments) {
    if (matches(values, receipt, method, arguments)) {
      return true;
    }
    try {
      return matches(values.withoutAdapters(), receipt, method, arguments);
    } catch (SerializationException needsAdapter) {
      return false;
    }
  }

  private static boolean matches(
      StoredValues values, Receipt receipt, Method method, @Nullable Object[] arguments) {
    return isVersion2(receipt)
        ? values.exactFingerprints(method, arguments).contains(receipt.check())
        : values.fingerprint(method, arguments) == receipt.check();
  }

  /** The call has committed a transaction and continues. */
  public ByteBuffer unfinished() {
    return tagged(UNFINISHED, new byte[0]);
  }

  /** Never throws: the call has taken effect, so its key must be recorded even without the result. */
  public ByteBuffer write(@Nullable Object result, @Nullable Throwable thrown) {
    if (thrown != null) {
      byte[] frame = codec.encodeThrownWithoutStack(thrown);
      return tagged(THROWN, ExceptionCompression.compress(frame));
    }
    try {
      return result == null ? tagged(NULL, new byte[0]) : tagged(RESULT, values.write(result));
    } catch (RuntimeException | Error refused) {
      return tagged(UNSERIALIZABLE, refused.toString().getBytes(UTF_8));
    }
  }

  private ByteBuffer tagged(int tag, byte[] content) {
    return ByteBuffer.allocate(1 + content.length)
        .put((byte) (tag | VERSION_2))
        .put(content)
        .flip();
  }

  /** The receipt without its result or exception, in a form that every release reads as an outcome that it cannot return. */
  static Receipt evict(Receipt receipt) {
    if (receipt.outcome().limit() <= 1) {
      return receipt;
    }
    byte tag = (byte) (UNSERIALIZABLE | (receipt.outcome().get(0) & VERSION_2));
    return new Receipt(
        receipt.id(), receipt.time(), receipt.check(), ByteBuffer.wrap(new byte[] {tag}));
  }

  /** Returns the stored result, or throws the stored exception as reflection would. */
  public @Nullable Object replay(String child, String node, Method method, Receipt receipt)
      throws InvocationTargetException {
    try {
      return switch (tag(receipt)) {
        case NULL -> null;
        case RESULT -> values.readResult(method, content(receipt));
        case THROWN -> {
          Throwable thrown = thrown(receipt, node);
          thrown.addSuppressed(LedgerLog.LOG.replayed(Instant.ofEpochMilli(receipt.time())));
          throw new InvocationTargetException(thrown);
        }
        case UNFINISHED -> throw LedgerLog.LOG.unfinished(child);
        default ->
          throw LedgerLog.LOG.noResult(
              child,
              receipt.outcome().limit() == 1
                  ? "it was evicted at @DeliveryPolicy(maxKeyBytes)"
                  : new String(content(receipt), UTF_8));
      };
    } catch (SerializationException unreadable) {
      throw LedgerLog.LOG.noResult(child, String.valueOf(unreadable.getMessage()));
    }
  }

  /** Throws {@link SerializationException} if a ledger has a result or an exception that this release cannot replay. */
  public void check(Ledger ledger) {
    for (Receipt receipt : ledger.keys().receipts()) {
      if (tag(receipt) == RESULT) {
        values.checkResult(content(receipt));
      } else if (tag(receipt) == THROWN) {
        var _ = thrown(receipt, "");
      }
    }
  }

  private Throwable thrown(Receipt receipt, String node) {
    byte[] frame =
        isVersion2(receipt) ? ExceptionCompression.expand(content(receipt)) : content(receipt);
    return codec.decodeStoredThrown(frame, node);
  }

  private static boolean isVersion2(Receipt receipt) {
    return (receipt.outcome().get(0) & VERSION_2) != 0;
  }

  private static int tag(Receipt receipt) {
    return receipt.outcome().get(0) & ~VERSION_2;
  }

  private static byte[] content(Receipt receipt) {
    byte[] content = new byte[receipt.outcome().limit() - 1];
    receipt.outcome().get(1, content);
    return content;
  }
}
