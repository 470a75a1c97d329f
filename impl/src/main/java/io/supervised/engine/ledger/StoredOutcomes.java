package io.supervised.engine.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Encodes the outcome of a keyed call for its {@link Receipt}, as a tag and its content, and replays it. Thread-safe. */
public record StoredOutcomes(StoredValues values, Codec codec) {
  private static final byte NULL = 0;
  private static final byte RESULT = 1;
  private static final byte THROWN = 2;
  private static final byte UNFINISHED = 3;
  private static final byte UNSERIALIZABLE = 4;

  /** The call has committed a transaction and continues. */
  public static ByteBuffer unfinished() {
    return tagged(UNFINISHED, new byte[0]);
  }

  /** Never throws: the call has taken effect, so its key must be recorded even without the result. */
  public ByteBuffer write(@Nullable Object result, @Nullable Throwable thrown) {
    if (thrown != null) {
      return tagged(THROWN, codec.encodeThrown(thrown));
    }
    try {
      return result == null ? tagged(NULL, new byte[0]) : tagged(RESULT, values.write(result));
    } catch (RuntimeException | Error refused) {
      return tagged(UNSERIALIZABLE, refused.toString().getBytes(UTF_8));
    }
  }

  private static ByteBuffer tagged(byte tag, byte[] content) {
    return ByteBuffer.allocate(1 + content.length).put(tag).put(content).flip();
  }

  /** Returns the stored result, or throws the stored exception as reflection would. */
  public @Nullable Object replay(String child, String node, Method method, Receipt receipt)
      throws InvocationTargetException {
    byte[] content = new byte[receipt.outcome().limit() - 1];
    receipt.outcome().get(1, content);
    try {
      return switch (receipt.outcome().get(0)) {
        case NULL -> null;
        case RESULT -> values.readResult(method, content);
        case THROWN -> {
          Throwable thrown = codec.decodeThrown(content, 0, content.length, node);
          thrown.addSuppressed(LedgerLog.LOG.replayed(Instant.ofEpochMilli(receipt.time())));
          throw new InvocationTargetException(thrown);
        }
        case UNFINISHED -> throw LedgerLog.LOG.unfinished(child);
        default -> throw LedgerLog.LOG.noResult(child, new String(content, UTF_8));
      };
    } catch (SerializationException unreadable) {
      throw LedgerLog.LOG.noResult(child, String.valueOf(unreadable.getMessage()));
    }
  }
}
