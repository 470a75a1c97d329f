package io.supervised.engine.child.ledger;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Records that a keyed call or a message has taken effect.
 *
 * @param id the digest of the key, or the stream of the message
 * @param time in epoch milliseconds
 * @param check the fingerprint of the call, or the sequence number of the message
 * @param outcome of a keyed call; a view of an array, which is read only by index
 */
public record Receipt(UUID id, long time, long check, ByteBuffer outcome) {
  private static final int HEADER = 4 * Long.BYTES + Integer.BYTES;

  /** The size of a key without a result. */
  static final int BARE_BYTES = HEADER + 1;

  int size() {
    return HEADER + outcome.limit();
  }

  static byte[] write(List<Receipt> receipts) {
    WireOutput out = new WireOutput(receipts.stream().mapToInt(Receipt::size).sum());
    for (Receipt each : receipts) {
      out.writeUuid(each.id);
      out.writeLong(each.time);
      out.writeLong(each.check);
      out.writeBytes(each.outcome.array(), each.outcome.arrayOffset(), each.outcome.limit());
    }
    return out.toByteArray();
  }

  static List<Receipt> read(byte[] bytes, int offset) {
    return WireInput.decode(bytes, in -> {
      List<Receipt> receipts = new ArrayList<>();
      in.skip(offset);
      while (in.remaining() > 0) {
        UUID id = in.readUuid();
        long time = in.readLong();
        long check = in.readLong();
        int length = in.readInt();
        receipts.add(new Receipt(
            id, time, check, ByteBuffer.wrap(bytes, in.skip(length), length).slice()));
      }
      return receipts;
    });
  }

  /** The last receipt with an id. */
  public static Optional<Receipt> find(List<Receipt> receipts, UUID id) {
    return receipts.stream().filter(each -> each.id.equals(id)).reduce((earlier, later) -> later);
  }
}
