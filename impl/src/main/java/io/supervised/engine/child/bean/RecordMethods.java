package io.supervised.engine.child.bean;

import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The methods that the node offers for the record of any entity, to the caller that locks it. They run no method of the
 * bean, need no role, and do not count as a use. A call starts an absent entity, but does not create it. Their
 * signatures are wire format.
 */
public interface RecordMethods {

  /**
   * Returns the state without its ledger, after four bytes with its version; null if the entity does not exist. The
   * state is empty unless it is wanted.
   */
  byte @Nullable [] lookUpRecord(boolean withState);

  /** Adds a durable event to the outbox, given its class name, its stored form and the tags to store. */
  void appendEventToRecord(String type, byte[] payload, List<String> tags);

  /** Stores a number beside the receipt of a key, given its digest, and for as long. */
  void storeKeyChecksum(String key, long checksum);

  /** Returns that number, or 0. */
  long readKeyChecksum(String key);

  static boolean declares(@Nullable Method method) {
    return method != null && method.getDeclaringClass() == RecordMethods.class;
  }
}
