package io.supervised.engine.child.ledger;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.supervised.SerializationException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Compresses a stored exception to about the size of a stored result, so that declined calls do not evict the other outcomes. */
final class ExceptionCompression {
  /** The class descriptors and empty fields that every serialized exception has. Part of the stored format. */
  private static final byte[] DICTIONARY =
      ("sr\0)io.supervised.engine.codec.CauseSurrogate\0\0\0\0\0\0\0\0\2\0\0xpt\0"
              + "sr\0\23java.util.ArrayListx\201\322\35\231\307a\235\3\0\1I\0\4sizexp"
              + "\254\355\0\5sr\0xr\0\32java.lang.RuntimeException\236_\6G\n4\203\345\2\0\0"
              + "xr\0\23java.lang.Exception\320\375\37>\32;\34\304\2\0\0"
              + "xr\0\23java.lang.Throwable\325\3065'9w\270\313\3\0\4"
              + "L\0\5causet\0\25Ljava/lang/Throwable;L\0\15detailMessaget\0\22Ljava/lang/String;"
              + "[\0\12stackTracet\0\36[Ljava/lang/StackTraceElement;"
              + "L\0\24suppressedExceptionst\0\20Ljava/util/List;xpq\0~\0\7t\0"
              + "ur\0\36[Ljava.lang.StackTraceElement;\2F*<<\375\"9\2\0\0xp\0\0\0\0"
              + "sr\0\37java.util.Collections$EmptyListz\270\27\264<\247\236\336\2\0\0xpx\0\0")
          .getBytes(ISO_8859_1);

  private ExceptionCompression() {}

  static byte[] compress(byte[] frame) {
    Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, true);
    deflater.setDictionary(DICTIONARY);
    return read(new DeflaterInputStream(new ByteArrayInputStream(frame), deflater), deflater::end);
  }

  static byte[] expand(byte[] stored) {
    Inflater inflater = new Inflater(true);
    inflater.setDictionary(DICTIONARY);
    return read(new InflaterInputStream(new ByteArrayInputStream(stored), inflater), inflater::end);
  }

  private static byte[] read(InputStream stream, Runnable release) {
    try (stream) {
      return stream.readAllBytes();
    } catch (IOException damaged) {
      throw new SerializationException(LedgerLog.LOG.damagedException(), "unknown", "exception");
    } finally {
      release.run();
    }
  }
}
