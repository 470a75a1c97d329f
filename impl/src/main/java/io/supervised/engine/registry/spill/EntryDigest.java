package io.supervised.engine.registry.spill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** The checksum by which replicas are compared. That of many entries is the sum, because their order differs between nodes. */
public final class EntryDigest {

  private EntryDigest() {}

  /** Reads no evicted entry. */
  public static long of(Map<String, byte[]> entries) {
    return entries instanceof SpillMap spilling
        ? spilling.digest()
        : entries.entrySet().stream()
            .mapToLong(entry -> of(entry.getKey(), entry.getValue()))
            .sum();
  }

  /** Returns 0 for a missing entry. */
  public static long of(String key, byte @Nullable [] entry) {
    byte[] name = key.getBytes(UTF_8);
    return entry == null
        ? 0
        : checksum(new CRC32C(), name, entry) << Integer.SIZE | checksum(new CRC32(), name, entry);
  }

  private static long checksum(Checksum sum, byte[] key, byte[] entry) {
    sum.update(key);
    sum.update(entry);
    return sum.getValue();
  }
}
