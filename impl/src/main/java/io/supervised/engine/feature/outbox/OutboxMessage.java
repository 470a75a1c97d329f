package io.supervised.engine.feature.outbox;

import io.supervised.engine.base.wire.Digests;
import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a row, which is a stored format.
 *
 * @param context the call context of the sender
 * @param sequence null, or the key of the rows that each hold the place of one message among those of other subjects
 */
@SuppressWarnings("ArrayRecordComponent") // messages are never compared
record OutboxMessage(
    String receiver,
    String subject,
    List<String> context,
    byte[] payload,
    @Nullable String sequence) {

  private static final int FORMAT = 1;
  private static final int FORMAT_IN_SEQUENCE = 2;
  private static final int SHA256_BYTES = 32;

  /** The column {@code subject}. It is a hash, because databases differ in which texts they treat as equal. */
  static String keyOf(String receiver, String subject) {
    return Digests.hex(receiver + '\0' + subject, SHA256_BYTES);
  }

  /** The column {@code subject} of the row that has this message. */
  String key() {
    return keyOf(receiver, subject);
  }

  /** What holds the place of this message in its sequence. */
  OutboxMessage placeholder() {
    return new OutboxMessage(receiver, subject, List.of(), new byte[0], sequence);
  }

  static boolean isInSequence(byte[] content) {
    return content[0] == FORMAT_IN_SEQUENCE;
  }

  byte[] encode() {
    return WireOutput.encode(out -> {
      out.writeByte(sequence == null ? FORMAT : FORMAT_IN_SEQUENCE);
      out.writeUTF(receiver);
      out.writeUTF(subject);
      out.writeAll(context, out::writeText);
      out.writeBytes(payload);
      if (sequence != null) {
        out.writeUTF(sequence);
      }
    });
  }

  static OutboxMessage decode(byte[] content) {
    return WireInput.decode(content, in -> {
      int format = in.readUnsignedByte();
      if (format != FORMAT && format != FORMAT_IN_SEQUENCE) {
        throw OutboxLog.LOG.laterFormat(format);
      }
      return new OutboxMessage(
          in.readUTF(),
          in.readUTF(),
          in.readList(in::readText),
          in.readBytes(),
          format == FORMAT ? null : in.readUTF());
    });
  }
}
