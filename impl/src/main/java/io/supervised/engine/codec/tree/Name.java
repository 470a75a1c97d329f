package io.supervised.engine.codec.tree;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name of a type, field or enum constant.
 *
 * @param owner the simple name of the superclass that declares a field, or empty for the class itself; null if it is not recorded
 * @param initial describes the collection that a field has in a new object; null if it has none or that is not recorded
 */
public record Name(
    String current,
    List<String> former,
    boolean secret,
    @Nullable String owner,
    @Nullable String initial) {

  public Name(String current, List<String> former, boolean secret) {
    this(current, former, secret, null, null);
  }

  public Name withCurrent(String other) {
    return new Name(other, former, secret, owner, initial);
  }

  public Name withDeclaration(@Nullable String owner, @Nullable String initial) {
    return new Name(current, former, secret, owner, initial);
  }

  public static Name of(String current) {
    return new Name(current, List.of(), false);
  }

  public Stream<String> all() {
    return Stream.concat(Stream.of(current), former.stream());
  }

  /** Symmetric, because either the writer or the reader may be the release that knows of a rename. */
  public boolean matches(Name other) {
    return all().anyMatch(name -> name.equals(other.current) || other.former.contains(name));
  }
}
