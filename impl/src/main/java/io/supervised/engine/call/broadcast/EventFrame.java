package io.supervised.engine.call.broadcast;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.call.broadcast.EventQueue.Entry;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch of events on the wire: the stream, the number, and the keys and the payload of each event, both with their length. Empty keys
 * repeat those of the previous event. Another format needs another prefix of the labels in {@link Subscriptions}.
 *
 * @param stream identifies the sender's queue to this receiver
 * @param number the number of events that the stream has carried before
 */
record EventFrame(long stream, long number, List<Entry> events) {

  byte[] encode() {
    List<byte[]> parts = new ArrayList<>();
    String previous = "";
    for (Entry event : events) {
      parts.add(event.keys().equals(previous) ? new byte[0] : event.keys().getBytes(UTF_8));
      parts.add(event.payload());
      previous = event.keys();
    }
    int size = parts.stream().mapToInt(part -> Integer.BYTES + part.length).sum();
    ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES + size).putLong(stream).putLong(number);
    parts.forEach(part -> out.putInt(part.length).put(part));
    return out.array();
  }

  /** Throws {@link BufferUnderflowException} if the bytes are no frame. */
  static EventFrame decode(ByteBuffer in) {
    EventFrame frame = new EventFrame(in.getLong(), in.getLong(), new ArrayList<>());
    String keys = "";
    while (in.hasRemaining()) {
      byte[] changed = part(in);
      keys = changed.length == 0 ? keys : new String(changed, UTF_8);
      frame.events.add(new Entry(keys, part(in)));
    }
    return frame;
  }

  private static byte[] part(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] part = new byte[length];
    in.get(part);
    return part;
  }
}
