package io.supervised.engine.base.wire;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The binary form of a type, from which the forms of sets and maps can be derived. */
public record WireCodec<T>(BiConsumer<WireOutput, T> writer, WireInput.Reader<T> reader) {

  public static final WireCodec<Boolean> FLAG =
      new WireCodec<>(WireOutput::writeBoolean, WireInput::readBoolean);
  public static final WireCodec<Integer> INT =
      new WireCodec<>(WireOutput::writeInt, WireInput::readInt);
  public static final WireCodec<Long> LONG =
      new WireCodec<>(WireOutput::writeLong, WireInput::readLong);
  public static final WireCodec<String> TEXT =
      new WireCodec<>(WireOutput::writeUTF, WireInput::readUTF);
  public static final WireCodec<byte[]> BYTES =
      new WireCodec<>(WireOutput::writeBytes, WireInput::readBytes);
  public static final WireCodec<UUID> ID =
      new WireCodec<>(WireOutput::writeUuid, WireInput::readUuid);

  public void write(WireOutput out, T value) {
    writer.accept(out, value);
  }

  public T read(WireInput in) throws IOException {
    return reader.read(in);
  }

  public byte[] encode(T value) {
    return WireOutput.encode(out -> write(out, value));
  }

  /** As {@link WireInput#decode}. */
  public T decode(byte[] bytes) {
    return WireInput.decode(bytes, reader);
  }

  /** A set of these values that preserves their order. */
  public WireCodec<Set<T>> set() {
    return new WireCodec<>(
        (out, values) -> out.writeAll(values, value -> write(out, value)),
        in -> new LinkedHashSet<>(in.readList(() -> read(in))));
  }

  /** A map of these values. */
  public <K> WireCodec<Map<K, T>> by(WireCodec<K> keys) {
    return new WireCodec<>(
        (out, map) -> out.writeMap(map, key -> keys.write(out, key), value -> write(out, value)),
        in -> in.readMap(new HashMap<K, T>(), () -> keys.read(in), () -> read(in)));
  }
}
