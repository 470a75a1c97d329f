package io.supervised.engine.cluster.patch;

import org.infinispan.commons.marshall.WrappedByteArray;

/** Unwraps the values that Infinispan keeps in its data container. */
public final class StorageFormat {

  private StorageFormat() {}

  public static byte[] frame(Object value) {
    return value instanceof WrappedByteArray wrapped ? wrapped.getBytes() : (byte[]) value;
  }
}
