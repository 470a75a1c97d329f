package io.supervised.engine.child.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.codec.PendingWork;
import io.supervised.engine.codec.UnreadableStateException;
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
import java.util.function.LongFunction;

/** The stored form of a {@link Ledger}; see docs/internals/state-format.md. */
final class LedgerCodec {
  private static final int FORMAT_1 = 1;

  /** Adds the termination, the page, and the status of each entry. Written only if one of them needs it. */
  private static final int FORMAT_2 = 2;

  private static final List<Attempts.Status> STATUSES =
      List.of(Attempts.Status.IN_DOUBT, Attempts.Status.NOT_APPLIED, Attempts.Status.UNDELIVERABLE);
  private static final int FIXED_BYTES = 64;

  private LedgerCodec() {}

  static long estimateSize(PendingMessage message) {
    int route = message.route() instanceof Route.ToChild other
        ? other.child().length()
            + other.context().stream().mapToInt(String::length).sum()
        : message.label().length();
    return (long) FIXED_BYTES + route + message.type().length() + message.payload().length;
  }

  private interface Content {
    void writeTo(DataOutputStream out) throws IOException;
  }

  private static byte[] bytesOf(Content content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      content.writeTo(out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  static byte[] write(Ledger ledger) {
    BacklogPage page = ledger.backlog().page();
    List<PendingMessage> changed = ledger.backlog().changed();
    boolean extended = page != null
        || ledger.terminating()
        || changed.stream().anyMatch(each -> each.attempts().status() != statusIn1(each.route()));
    return bytesOf(out -> {
      ledger.work().write(out);
      out.writeByte(extended ? FORMAT_2 : FORMAT_1);
      if (extended) {
        out.writeBoolean(ledger.terminating());
        out.writeLong(page == null ? 0 : page.id());
        write(ledger.backlog().removed(), out);
      }
      write(changed, extended, out);
      write(ledger.keys(), out);
      write(ledger.senders(), out);
    });
  }

  static byte[] write(BacklogPage page) {
    return bytesOf(out -> {
      out.writeLong(page.id());
      write(page.content().all(), true, out);
    });
  }

  /** Format 1 does not record whether an attempt of a message may have been applied. */
  private static Attempts.Status statusIn1(Route route) {
    return route instanceof Route.ToSelf ? Attempts.Status.NOT_APPLIED : Attempts.Status.IN_DOUBT;
  }

  private static void write(List<PendingMessage> messages, boolean extended, DataOutputStream out)
      throws IOException {
    out.writeInt(messages.size());
    for (PendingMessage message : messages) {
      write(message, out);
      if (extended) {
        out.writeByte(STATUSES.indexOf(message.attempts().status()));
      }
    }
  }

  private static void write(List<String> texts, DataOutputStream out) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      write(text.getBytes(UTF_8), out);
    }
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
      write(other.context(), out);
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

  static Ledger read(byte[] section, LongFunction<BacklogPage> pages) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(section))) {
      var unused = PendingWork.read(in);
      int format = in.readUnsignedByte();
      if (format == FORMAT_1) {
        return new Ledger(addTo(Backlog.EMPTY, false, in), log(in), log(in), false);
      } else if (format != FORMAT_2) {
        throw new StreamCorruptedException("ledger format " + format);
      }
      boolean terminating = in.readBoolean();
      long id = in.readLong();
      BacklogPage page = id == 0 ? null : pages.apply(id);
      Backlog backlog = page == null ? Backlog.EMPTY : page.content().basedOn(page);
      for (String label : texts(in)) {
        backlog = backlog.remove(label);
      }
      return new Ledger(addTo(backlog, true, in), log(in), log(in), terminating);
    } catch (IOException damaged) {
      throw unreadable(damaged.toString());
    }
  }

  static BacklogPage readPage(long id, byte[] page) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(page))) {
      if (page.length == 0 || in.readLong() != id) {
        throw unreadable("the page " + Long.toHexString(id) + " is missing");
      }
      return new BacklogPage(id, addTo(Backlog.EMPTY, true, in));
    } catch (IOException damaged) {
      throw unreadable(damaged.toString());
    }
  }

  private static UnreadableStateException unreadable(String cause) {
    return new UnreadableStateException(LedgerLog.LOG.unreadableLedger(cause), 0);
  }

  private static Backlog addTo(Backlog before, boolean extended, DataInputStream in)
      throws IOException {
    Backlog backlog = before;
    for (int left = in.readInt(); left > 0; left--) {
      MessageId id = new MessageId(new UUID(in.readLong(), in.readLong()), in.readLong());
      Route route = route(in);
      backlog = backlog.put(new PendingMessage(
          id,
          route,
          in.readLong(),
          in.readUTF(),
          bytes(in),
          new Attempts(
              in.readInt(),
              in.readLong(),
              in.readUTF(),
              extended ? status(in) : statusIn1(route))));
    }
    return backlog;
  }

  private static Attempts.Status status(DataInputStream in) throws IOException {
    int code = in.readUnsignedByte();
    if (code >= STATUSES.size()) {
      throw new StreamCorruptedException("delivery status " + code);
    }
    return STATUSES.get(code);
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
