package io.supervised.engine.registry;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The entries of a segment that are not states.
 *
 * @param omitted how many passivated children are not listed, because they are evicted
 */
public record SegmentListing(Map<String, byte[]> entries, int omitted) {

  public Map<String, ChildEntry> decoded() {
    Map<String, ChildEntry> decoded = new LinkedHashMap<>();
    entries.forEach((key, frame) -> decoded.put(key, EntryCodec.readOrUnreadable(key, frame)));
    return decoded;
  }

  /** The wire format: the omitted count, then the key, length and bytes of each entry. */
  public byte[] toBytes() {
    WireOutput out = new WireOutput();
    out.writeInt(omitted);
    entries.forEach((key, entry) -> {
      out.writeUTF(key);
      out.writeBytes(entry);
    });
    return out.toByteArray();
  }

  public static SegmentListing fromBytes(byte[] bytes) {
    return WireInput.decode(bytes, in -> {
      SegmentListing listing = new SegmentListing(new HashMap<>(), in.readInt());
      while (in.remaining() > 0) {
        listing.entries.put(in.readUTF(), in.readBytes());
      }
      return listing;
    });
  }
}
