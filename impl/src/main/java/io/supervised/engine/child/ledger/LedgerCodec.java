package io.supervised.engine.child.ledger;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.snapshot.PendingWork;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.List;
import java.util.function.LongFunction;

/** The stored form of a {@link Ledger}; see docs/internals/formats.md. */
final class LedgerCodec {
  private static final int FORMAT_1 = 1;

  /** Adds the termination, the page, and the status of each entry. Written only if one of them needs it. */
  private static final int FORMAT_2 = 2;

  /** Adds {@link #CRON_REMINDER}. Written only if the record or its page has one. */
  private static final int FORMAT_3 = 3;

  /** Adds {@link #EVENT}. Written only if the record or its page has one. */
  private static final int FORMAT_4 = 4;

  /** Adds the {@link LifeFacts}. Written only if there are any. */
  private static final int FORMAT_5 = 5;

  /** Adds the {@link UnitFacts}. Written only if there are any. */
  private static final int FORMAT_6 = 6;

  private static final int MESSAGE = 0;
  private static final int REMINDER = 1;
  private static final int CRON_REMINDER = 2;
  private static final int EVENT = 3;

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

  static byte[] write(Ledger ledger) {
    return write(ledger, ledger.work());
  }

  static byte[] write(Ledger ledger, PendingWork work) {
    BacklogPage page = ledger.backlog().page();
    List<PendingMessage> changed = ledger.backlog().changed();
    LifeFacts life = ledger.life();
    int own = !ledger.units().isEmpty()
        ? FORMAT_6
        : life.equals(LifeFacts.NONE)
            ? Math.max(formatOf(changed), ledger.terminating() ? FORMAT_2 : FORMAT_1)
            : FORMAT_5;
    int format = page == null ? own : Math.max(own, Math.max(FORMAT_2, page.format()));
    boolean extended = format > FORMAT_1;
    return WireOutput.encode(out -> {
      work.write(out);
      out.writeByte(format);
      if (extended) {
        out.writeBoolean(ledger.terminating());
        out.writeLong(page == null ? 0 : page.id());
        out.writeAll(ledger.backlog().removed(), out::writeText);
      }
      write(changed, extended, out);
      write(ledger.keys(), out);
      write(ledger.senders(), out);
      if (format >= FORMAT_5) {
        out.writeLong(life.lastEvent());
        out.writeInt(life.successions());
        out.writeBoolean(life.owesEnd());
      }
      if (format >= FORMAT_6) {
        ledger.units().write(out);
      }
    });
  }

  static byte[] write(BacklogPage page) {
    return WireOutput.encode(out -> {
      out.writeLong(page.id());
      write(page.content().all(), true, out);
    });
  }

  /** The lowest format that can express these entries. */
  static int formatOf(List<PendingMessage> entries) {
    int format = FORMAT_1;
    for (PendingMessage entry : entries) {
      if (entry.isEvent()) {
        return FORMAT_4;
      } else if (entry.route() instanceof Route.ToSelf self && self.cron() != null) {
        format = FORMAT_3;
      } else if (entry.attempts().status() != statusIn1(entry.route())) {
        format = Math.max(format, FORMAT_2);
      }
    }
    return format;
  }

  /** Format 1 does not record whether an attempt of a message may have been applied. */
  private static Attempts.Status statusIn1(Route route) {
    return route instanceof Route.ToSelf ? Attempts.Status.NOT_APPLIED : Attempts.Status.IN_DOUBT;
  }

  private static void write(List<PendingMessage> messages, boolean extended, WireOutput out) {
    out.writeInt(messages.size());
    for (PendingMessage message : messages) {
      write(message, out);
      if (extended) {
        out.writeByte(STATUSES.indexOf(message.attempts().status()));
      }
    }
  }

  private static void write(PendingMessage message, WireOutput out) {
    out.writeUuid(message.id().stream());
    out.writeLong(message.id().sequence());
    if (message.route() instanceof Route.ToSelf self) {
      out.writeByte(self.cron() == null ? REMINDER : CRON_REMINDER);
      out.writeUTF(self.name());
      out.writeLong(self.period());
      if (self.cron() != null) {
        out.writeUTF(self.cron().expression());
        out.writeUTF(self.cron().zone());
      }
    } else if (message.route() instanceof Route.ToChild other) {
      out.writeByte(MESSAGE);
      out.writeUTF(other.child());
      out.writeLong(other.type());
      out.writeAll(other.context(), out::writeText);
    } else if (message.route() instanceof Route.ToObservers event) {
      out.writeByte(EVENT);
      out.writeAll(event.tags(), out::writeText);
    }
    out.writeLong(message.time());
    out.writeUTF(message.type());
    out.writeBytes(message.payload());
    out.writeInt(message.attempts().failures());
    out.writeLong(message.attempts().next());
    out.writeUTF(message.attempts().lastFailure());
  }

  private static void write(RecentReceipts log, WireOutput out) {
    out.writeBoolean(!log.isEmpty());
    if (!log.isEmpty()) {
      out.writeLong(log.chain().head());
      out.writeInt(log.chain().pages());
      out.writeInt(log.chain().slots());
      out.writeLong(log.chain().newest());
      out.writeLong(log.forgottenUntil());
      out.writeBytes(log.tail());
    }
  }

  static Ledger read(byte[] section, LongFunction<BacklogPage> pages) {
    WireInput in = new WireInput(section);
    try {
      var _ = PendingWork.read(in);
      int format = in.readUnsignedByte();
      if (format < FORMAT_1 || format > FORMAT_6) {
        throw new StreamCorruptedException("ledger format " + format);
      }
      boolean extended = format > FORMAT_1;
      boolean terminating = extended && in.readBoolean();
      long id = extended ? in.readLong() : 0;
      BacklogPage page = id == 0 ? null : pages.apply(id);
      Backlog backlog = page == null ? Backlog.EMPTY : page.content().basedOn(page);
      for (String label : extended ? in.readList(in::readText) : List.<String>of()) {
        backlog = backlog.remove(label);
      }
      return new Ledger(
          addTo(backlog, extended, in),
          log(in),
          log(in),
          terminating,
          format >= FORMAT_5
              ? new LifeFacts(in.readLong(), in.readInt(), in.readBoolean())
              : LifeFacts.NONE,
          format >= FORMAT_6 ? UnitFacts.read(in) : UnitFacts.NONE);
    } catch (IOException damaged) {
      throw unreadable(damaged.toString());
    }
  }

  static BacklogPage readPage(long id, byte[] page) {
    WireInput in = new WireInput(page);
    try {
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

  private static Backlog addTo(Backlog before, boolean extended, WireInput in) throws IOException {
    Backlog backlog = before;
    for (int left = in.readInt(); left > 0; left--) {
      MessageId id = new MessageId(in.readUuid(), in.readLong());
      Route route = route(in);
      long time = in.readLong();
      String type = in.readUTF();
      byte[] payload = in.readBytes();
      Attempts attempts = new Attempts(
          in.readInt(), in.readLong(), in.readUTF(), extended ? status(in) : statusIn1(route));
      backlog = backlog.put(new PendingMessage(id, route, time, type, payload, attempts));
    }
    return backlog;
  }

  private static Attempts.Status status(WireInput in) throws IOException {
    int code = in.readUnsignedByte();
    if (code >= STATUSES.size()) {
      throw new StreamCorruptedException("delivery status " + code);
    }
    return STATUSES.get(code);
  }

  private static Route route(WireInput in) throws IOException {
    int kind = in.readUnsignedByte();
    return switch (kind) {
      case MESSAGE ->
        new Route.ToChild(in.readUTF(), in.readLong(), List.copyOf(in.readList(in::readText)));
      case REMINDER -> new Route.ToSelf(in.readUTF(), in.readLong());
      case CRON_REMINDER ->
        new Route.ToSelf(in.readUTF(), in.readLong(), new CronRule(in.readUTF(), in.readUTF()));
      case EVENT -> new Route.ToObservers(List.copyOf(in.readList(in::readText)));
      default -> throw new StreamCorruptedException("route " + kind);
    };
  }

  private static RecentReceipts log(WireInput in) throws IOException {
    return in.readBoolean()
        ? new RecentReceipts(
            new RecentReceipts.Chain(in.readLong(), in.readInt(), in.readInt(), in.readLong()),
            in.readLong(),
            in.readBytes())
        : RecentReceipts.EMPTY;
  }
}
