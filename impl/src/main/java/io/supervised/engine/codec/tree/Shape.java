package io.supervised.engine.codec.tree;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes all nodes of one type. A document stores each shape once. Immutable.
 *
 * @param relatives hashes of the simple names of the superclasses and sealed siblings; the writer knew these as other
 *     classes, so none is a rename. The negative ones stand for {@linkplain #withRemoved removed fields}.
 * @param hash that of the encoded form, which alone decides on equality
 */
@SuppressWarnings("ArrayRecordComponent") // never modified, and compared by content
public record Shape(
    NodeKind kind,
    Name type,
    List<Name> fields,
    List<Integer> relatives,
    byte[] encoded,
    int hash) {

  public Shape(NodeKind kind, Name type, List<Name> fields, List<Integer> relatives) {
    this(kind, type, fields, relatives, ShapeCodec.write(kind, type, fields, relatives));
  }

  Shape(NodeKind kind, Name type, List<Name> fields, List<Integer> relatives, byte[] encoded) {
    this(
        kind, type, List.copyOf(fields), List.copyOf(relatives), encoded, Arrays.hashCode(encoded));
  }

  public static Shape of(NodeKind kind, String type, String... fields) {
    return new Shape(kind, Name.of(type), Stream.of(fields).map(Name::of).toList(), List.of());
  }

  public Shape withFields(List<Name> other) {
    return other.equals(fields) ? this : new Shape(kind, type, other, relatives);
  }

  /** Records fields that the writer knows and does not have, so that a reader takes none of them for a rename. */
  public Shape withRemoved(List<String> names) {
    return names.stream().allMatch(this::isRemoved)
        ? this
        : new Shape(
            kind,
            type,
            fields,
            Stream.concat(relatives.stream(), names.stream().map(Shape::removal))
                .distinct()
                .sorted()
                .toList());
  }

  /** Whether a field is {@linkplain #withRemoved removed} under one of its names. */
  public boolean isRemoved(Name field) {
    return field.all().anyMatch(this::isRemoved);
  }

  private boolean isRemoved(String field) {
    return relatives.contains(removal(field));
  }

  private static int removal(String field) {
    return field.hashCode() | Integer.MIN_VALUE;
  }

  /** The index of a field, or -1. */
  public int indexOf(String field) {
    for (int at = 0; at < fields.size(); at++) {
      if (fields.get(at).current().equals(field)) {
        return at;
      }
    }
    return -1;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Shape shape && Arrays.equals(encoded, shape.encoded);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
