package io.supervised.engine.codec.tree;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.io.StreamCorruptedException;

/** The Jackson factory, and the registered CBOR tags that the format uses. */
final class Cbor {
  static final int SELF_DESCRIBED = 55799;
  static final int EMBEDDED = 24;
  static final int SHAREABLE = 28;
  static final int SHARED = 29;

  /** The default pool uses thread locals, which would retain the application's class loader on the server's threads. */
  static final CBORFactory FACTORY = CBORFactory.builder()
      .recyclerPool(JsonRecyclerPools.newBoundedPool(16))
      .streamReadConstraints(StreamReadConstraints.builder()
          .maxStringLength(Integer.MAX_VALUE)
          .maxNestingDepth(Integer.MAX_VALUE)
          .build())
      .streamWriteConstraints(
          StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
      .build();

  private Cbor() {}

  static void expect(CBORParser in, JsonToken token) throws IOException {
    require(in.nextToken() == token);
  }

  /** Advances to the next element of an array. */
  static boolean hasNext(CBORParser in) throws IOException {
    require(in.nextToken() != null);
    return in.currentToken() != JsonToken.END_ARRAY;
  }

  static void require(boolean wellFormed) throws IOException {
    if (!wellFormed) {
      throw new StreamCorruptedException("unexpected structure");
    }
  }
}
