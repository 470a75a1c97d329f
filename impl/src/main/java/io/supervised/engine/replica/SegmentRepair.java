package io.supervised.engine.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.core.ReplicaPeers.Digest;
import io.supervised.engine.registry.Restoration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** Compares and rewrites segments on behalf of a round. Thread-safe; blocks. */
record SegmentRepair(ReplicaContext context, LocalReplica local) {

  Map<Integer, Digest> digests(Set<Integer> segments) {
    Map<Integer, Digest> digests = new HashMap<>();
    for (int segment : segments) {
      Map<String, byte[]> entries = local.cache().entries(segment);
      long served = digest(entries);
      LocalReplica.merge(local.retained(segment), entries);
      digests.put(segment, new Digest(served, digest(entries)));
    }
    return digests;
  }

  /** A sum, because the order of entries differs between nodes. */
  private static long digest(Map<String, byte[]> entries) {
    return entries.entrySet().stream()
        .mapToLong(
            entry -> checksum(new CRC32C(), entry) << Integer.SIZE | checksum(new CRC32(), entry))
        .sum();
  }

  private static long checksum(Checksum sum, Map.Entry<String, byte[]> entry) {
    sum.update(entry.getKey().getBytes(UTF_8));
    sum.update(entry.getValue());
    return sum.getValue();
  }

  boolean push(Set<Integer> segments) {
    Map<String, byte[]> entries = new HashMap<>();
    for (int segment : segments) {
      entries.putAll(local.cache().entries(segment));
      LocalReplica.merge(local.retained(segment), entries);
    }
    ReplicaLog.LOG.debugf(
        "node '%s' rewrites %d entries of segments %s", context.node(), entries.size(), segments);
    return write(entries);
  }

  /** Returns whether all owners have the entries, or newer ones. */
  boolean write(Map<String, byte[]> entries) {
    try {
      return Restoration.repairing(local.cache().map()).bring(entries).isEmpty();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
