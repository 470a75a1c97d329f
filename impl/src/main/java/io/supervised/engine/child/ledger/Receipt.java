package io.supervised.engine.child.ledger;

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
 * @param outcome of a keyed call; a view that is read only by index
 */
public record Receipt(UUID id, long time, long check, ByteBuffer outcome) {
  private static final int HEADER = 4 * Long.BYTES + Integer.BYTES;

  int size() {
    return HEADER + outcome.limit();
  }

  static byte[] write(List<Receipt> receipts) {
    ByteBuffer out =
        ByteBuffer.allocate(receipts.stream().mapToInt(Receipt::size).sum());
    for (Receipt each : receipts) {
      out.putLong(each.id.getMostSignificantBits())
          .putLong(each.id.getLeastSignificantBits())
          .putLong(each.time)
          .putLong(each.check)
          .putInt(each.outcome.limit())
          .put(each.outcome.duplicate());
    }
    return out.array();
  }

  static List<Receipt> read(byte[] bytes, int offset) {
    List<Receipt> receipts = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(bytes).position(offset);
    while (in.hasRemaining()) {
      UUID id = new UUID(in.getLong(), in.getLong());
      long time = in.getLong();
      long check = in.getLong();
      int length = in.getInt();
      receipts.add(new Receipt(id, time, check, in.slice(in.position(), length)));
      in.position(in.position() + length);
    }
    return receipts;
  }

  /** The last receipt with an id. */
  public static Optional<Receipt> find(List<Receipt> receipts, UUID id) {
    return receipts.stream().filter(each -> each.id.equals(id)).reduce((earlier, later) -> later);
  }
}
