package io.supervised.engine.registry;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(omitted);
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        out.writeUTF(entry.getKey());
        out.writeInt(entry.getValue().length);
        out.write(entry.getValue());
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  public static SegmentListing fromBytes(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      SegmentListing listing = new SegmentListing(new HashMap<>(), in.readInt());
      while (in.available() > 0) {
        listing.entries.put(in.readUTF(), in.readNBytes(in.readInt()));
      }
      return listing;
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }
}
