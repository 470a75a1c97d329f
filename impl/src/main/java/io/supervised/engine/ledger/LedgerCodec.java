package io.supervised.engine.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.state.PendingWork;
import io.supervised.engine.state.UnreadableStateException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The stored form of a {@link Ledger}; see docs/internals/state-format.md. */
final class LedgerCodec {
  private static final int FORMAT = 1;
  private static final int FIXED_BYTES = 64;

  private LedgerCodec() {}

  static long estimateSize(PendingMessage message) {
    int route = message.route() instanceof Route.ToChild other
        ? other.child().length()
            + other.context().stream().mapToInt(String::length).sum()
        : message.label().length();
    return (long) FIXED_BYTES + route + message.type().length() + message.payload().length;
  }

  static byte[] write(Ledger ledger) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      ledger.work().write(out);
      out.writeByte(FORMAT);
      out.writeInt(ledger.messages().size());
      for (PendingMessage message : ledger.messages()) {
        write(message, out);
      }
      write(ledger.keys(), out);
      write(ledger.senders(), out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  private static void write(PendingMessage message, DataOutputStream out) throws IOException {
    out.writeLong(message.id().stream().getMostSignificantBits());
    out.writeLong(message.id().stream().getLeastSignificantBits());
    out.writeLong(message.id().sequence());
    out.writeBoolean(message.isReminder());
    if (message.route() instanceof Route.ToSelf self) {
      out.writeUTF(self.name());
      out.writeLong(self.period());
    } else if (message.route() instanceof Route.ToChild other) {
      out.writeUTF(other.child());
      out.writeLong(other.type());
      out.writeInt(other.context().size());
      for (String text : other.context()) {
        write(text.getBytes(UTF_8), out);
      }
    }
    out.writeLong(message.time());
    out.writeUTF(message.type());
    write(message.payload(), out);
    out.writeInt(message.attempts().failures());
    out.writeLong(message.attempts().next());
    out.writeUTF(message.attempts().lastFailure());
  }

  private static void write(ReceiptLog log, DataOutputStream out) throws IOException {
    out.writeBoolean(!log.isEmpty());
    if (!log.isEmpty()) {
      out.writeLong(log.chain().head());
      out.writeInt(log.chain().pages());
      out.writeInt(log.chain().slots());
      out.writeLong(log.chain().newest());
      out.writeLong(log.forgottenUntil());
      write(log.tail(), out);
    }
  }

  private static void write(byte[] bytes, DataOutputStream out) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static Ledger read(byte[] section) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(section))) {
      var unused = PendingWork.read(in);
      int format = in.readUnsignedByte();
      if (format != FORMAT) {
        throw new StreamCorruptedException("ledger format " + format);
      }
      List<PendingMessage> messages = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        messages.add(new PendingMessage(
            new MessageId(new UUID(in.readLong(), in.readLong()), in.readLong()),
            route(in),
            in.readLong(),
            in.readUTF(),
            bytes(in),
            new Attempts(in.readInt(), in.readLong(), in.readUTF())));
      }
      return new Ledger(List.copyOf(messages), log(in), log(in));
    } catch (IOException unreadable) {
      throw new UnreadableStateException(LedgerLog.LOG.unreadableLedger(unreadable.toString()), 0);
    }
  }

  private static Route route(DataInputStream in) throws IOException {
    return in.readBoolean()
        ? new Route.ToSelf(in.readUTF(), in.readLong())
        : new Route.ToChild(in.readUTF(), in.readLong(), texts(in));
  }

  private static List<String> texts(DataInputStream in) throws IOException {
    List<String> texts = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      texts.add(new String(bytes(in), UTF_8));
    }
    return List.copyOf(texts);
  }

  private static ReceiptLog log(DataInputStream in) throws IOException {
    return in.readBoolean()
        ? new ReceiptLog(
            new ReceiptLog.Chain(in.readLong(), in.readInt(), in.readInt(), in.readLong()),
            in.readLong(),
            bytes(in))
        : ReceiptLog.EMPTY;
  }

  private static byte[] bytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new EOFException();
    }
    return in.readNBytes(length);
  }
}
