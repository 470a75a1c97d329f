package io.supervised.engine.state.tree;

import java.util.List;
import java.util.stream.Stream;

/** The name of a type, field or enum constant. */
public record Name(String current, List<String> former, boolean secret) {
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
