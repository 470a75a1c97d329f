package io.supervised.engine.codec;

import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.codec.tagged.BoundedOutput;
import io.supervised.engine.codec.tagged.TaggedWriter;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Encodes any throwable as a frame without failing, because the caller is waiting for a reply. */
record ThrownWriter(
    CodecContext context, int maxBytes, @Nullable ExceptionAdapter adapter) {
  /* Each throwable is written as text, which any node can read: class, message, stack trace, and recursively its
   * cause and suppressed exceptions. Its serialized form, if any, is included for nodes that may deserialize it. If
   * the frame does not fit, it is rewritten with less detail. */

  private static final int MAX_DEPTH = 16;

  /** Limits each application value in a description, so that one large value does not displace the rest. */
  private static final int MAX_VALUE_BYTES = 16_384;

  /**
   * The limits of one level of detail.
   *
   * @param throwables in total
   * @param frames per stack trace
   * @param chars per message
   * @param share serialized forms may use the size limit divided by this number; zero omits them
   */
  private record Detail(int throwables, int frames, int chars, int share) {}

  private static final List<Detail> DETAILS = List.of(
      new Detail(64, 400, 20_000, 2),
      new Detail(16, 60, 1_000, 2),
      new Detail(4, 10, 200, 2),
      new Detail(1, 1, 100, 2),
      new Detail(1, 0, 100, 0));

  /** The frame of a throwable; an empty one if not even its name fits. */
  byte[] write(Throwable thrown, boolean withStack) {
    for (Detail detail : DETAILS) {
      try {
        return new Pass(detail, withStack).write(thrown);
      } catch (IOException | RuntimeException | LinkageError | StackOverflowError tooMuch) {
        // retry with less detail
      }
    }
    return new byte[0];
  }

  private final class Pass {

    private final Detail detail;
    private final boolean withStack;
    private final BoundedOutput bytes = new BoundedOutput(maxBytes);
    private final TaggedWriter out = new TaggedWriter(bytes);
    private final Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private int serializedBytes;

    Pass(Detail detail, boolean withStack) {
      this.withStack = withStack;
      this.detail = detail;
      this.serializedBytes = detail.share() == 0 ? 0 : maxBytes / detail.share();
    }

    byte[] write(Throwable thrown) throws IOException {
      seen.add(thrown);
      write(thrown, 1);
      return bytes.toByteArray();
    }

    private void write(Throwable thrown, int depth) throws IOException {
      ThrownParts parts = ThrownParts.of(thrown, detail.chars());
      out.text(parts.typeName());
      out.value(parts.shortMessage());
      writeFrames(withStack ? parts.frames() : List.of());
      out.bytes(serialized(thrown, parts));
      writeAll(Stream.ofNullable(parts.cause()), depth);
      Stream<Throwable> marker =
          withStack ? Stream.empty() : FailureReason.markerForStorage(thrown).stream();
      writeAll(Stream.concat(marker, parts.suppressed().stream()), depth);
    }

    private void writeAll(Stream<Throwable> linked, int depth) throws IOException {
      List<Throwable> entered = linked.filter(each -> enters(each, depth)).toList();
      out.size(entered.size());
      for (Throwable each : entered) {
        write(each, depth + 1);
      }
    }

    private boolean enters(Throwable linked, int depth) {
      return depth < MAX_DEPTH && seen.size() < detail.throwables() && seen.add(linked);
    }

    private void writeFrames(List<StackTraceElement> frames) throws IOException {
      int rest = frames.size() - detail.frames();
      out.size(rest > 0 ? detail.frames() + 1 : frames.size());
      for (StackTraceElement frame : frames.subList(0, Math.min(frames.size(), detail.frames()))) {
        writeFrame(frame);
      }
      if (rest > 0) {
        writeFrame(new StackTraceElement("truncated", "stack", rest + " frames more", -1));
      }
    }

    private void writeFrame(StackTraceElement frame) throws IOException {
      out.text(frame.getClassName());
      out.text(frame.getMethodName());
      out.value(frame.getFileName());
      out.value(frame.getLineNumber());
    }

    /** The serialized form, or no bytes if there is none or it is too large. */
    private byte[] serialized(Throwable thrown, ThrownParts parts) {
      byte[] form = adapted(thrown, parts, serialize(List.of(thrown), parts, serializedBytes));
      if (form.length == 0 && thrown instanceof SQLException driverSpecific) {
        form =
            serialize(List.of(SqlExceptions.standardCopy(driverSpecific)), parts, serializedBytes);
      }
      serializedBytes -= form.length;
      return form;
    }

    /** Appends a description to the plain serialized form, or substitutes one if that form is empty. */
    private byte[] adapted(Throwable thrown, ThrownParts parts, byte[] plain) {
      if (adapter == null) {
        return plain;
      }
      Predicate<Object> serializable =
          value -> serialize(List.of(value), parts, MAX_VALUE_BYTES).length > 0;
      boolean substitute = plain.length == 0;
      try {
        Map<String, ?> description = substitute
            ? adapter.describe(thrown, serializable)
            : adapter.describeTransient(thrown, serializable);
        if (description == null) {
          return plain;
        }
        return serialize(
            substitute ? List.of(description) : List.of(thrown, description),
            parts,
            serializedBytes);
      } catch (RuntimeException | LinkageError indescribable) {
        return plain;
      }
    }

    private byte[] serialize(List<?> values, ThrownParts parts, int limit) {
      return serialize(values, parts, limit, false);
    }

    private byte[] serialize(List<?> values, ThrownParts parts, int limit, boolean withPreamble) {
      SerializationFailure firstFailure = new SerializationFailure();
      BoundedOutput form = new BoundedOutput(limit);
      boolean complete = true;
      try (ThrownOutput stream = new ThrownOutput(form, context, firstFailure, parts)) {
        stream.writeAll(values.toArray(), withPreamble);
        stream.verify(values.toArray());
      } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
        complete = false;
      }
      if (!withPreamble && firstFailure.mayNeedPreamble() && context.adapts()) {
        return serialize(values, parts, limit, true);
      }
      return complete && !firstFailure.isFound() && !form.hasOverflowed()
          ? form.toByteArray()
          : new byte[0];
    }
  }

  /**
   * The properties of a throwable, with fallbacks for accessors that throw.
   *
   * @param typeName its class
   * @param message its message
   * @param shortMessage the message, truncated if necessary
   * @param frames its stack trace
   * @param cause its cause, never the throwable itself
   * @param suppressed its suppressed exceptions
   */
  private record ThrownParts(
      String typeName,
      @Nullable String message,
      @Nullable String shortMessage,
      List<StackTraceElement> frames,
      @Nullable Throwable cause,
      List<Throwable> suppressed) {

    static ThrownParts of(Throwable thrown, int maxChars) {
      String message = attempt(thrown::getMessage, "(message unavailable)");
      return new ThrownParts(
          shortened(thrown.getClass().getName(), 500),
          message,
          message == null ? null : shortened(message, maxChars),
          attempt(() -> List.of(thrown.getStackTrace()), List.of()),
          attempt(() -> causeOf(thrown), null),
          List.of(thrown.getSuppressed()));
    }

    @SuppressWarnings("ReferenceEquality")
    private static @Nullable Throwable causeOf(Throwable thrown) {
      Throwable cause = thrown.getCause();
      return cause == thrown ? null : cause;
    }

    private static <T extends @Nullable Object> T attempt(Supplier<T> method, T otherwise) {
      try {
        return method.get();
      } catch (RuntimeException | LinkageError | StackOverflowError failure) {
        return otherwise;
      }
    }

    private static String shortened(String text, int maxChars) {
      int rest = text.length() - maxChars;
      return rest <= 0 ? text : text.substring(0, maxChars) + "... (" + rest + " characters more)";
    }
  }

  /**
   * Serializes a throwable without the parts that the frame holds separately: cause, stack trace and suppressed
   * exceptions.
   */
  private static final class ThrownOutput extends ValueOutput {

    private final ThrownParts parts;

    ThrownOutput(
        BoundedOutput out,
        CodecContext context,
        SerializationFailure firstFailure,
        ThrownParts parts)
        throws IOException {
      super(out, context, firstFailure);
      this.parts = parts;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    protected @Nullable Object replaceObject(Object object) throws IOException {
      if (object == parts.cause()) {
        return new CauseSurrogate();
      } else if (object instanceof StackTraceElement[] frames
          && Arrays.asList(frames).equals(parts.frames())) {
        return new StackTraceElement[0];
      } else if (object instanceof ArrayList<?> list && isSame(list, parts.suppressed())) {
        return new ArrayList<>();
      } else if (object instanceof String text && text.equals(parts.message())) {
        return parts.shortMessage();
      }
      return super.replaceObject(object);
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(List<?> list, List<Throwable> suppressed) {
      return !list.isEmpty()
          && list.size() == suppressed.size()
          && IntStream.range(0, list.size()).allMatch(at -> list.get(at) == suppressed.get(at));
    }
  }
}
