package io.supervised.engine.segment.placement;

import io.supervised.Constraint;
import io.supervised.Constraint.NearTo;
import io.supervised.Constraint.OnNode;
import io.supervised.Constraint.OnlyOn;
import io.supervised.Constraint.WithLabels;
import io.supervised.engine.registry.ChildEntry;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The stored text form of constraints; equal constraints have equal texts. The constraint of a child near another one
 * is followed by the other child's constraint, which it inherits.
 */
public final class ConstraintText {

  private static final char EQUALS = '=';
  private static final String COMMA = ",";
  private static final char INHERITED_SEPARATOR = '\n'; // occurs in no name

  private ConstraintText() {}

  public static String of(Constraint constraint) {
    return switch (constraint) {
      case OnNode on -> "on" + EQUALS + on.node();
      case OnlyOn only -> "only" + EQUALS + only.node();
      case WithLabels with -> "labels" + EQUALS + String.join(COMMA, new TreeSet<>(with.labels()));
      default -> "near" + EQUALS + ((NearTo) constraint).child();
    };
  }

  /**
   * The text for a child near another one.
   *
   * @param inherited the constraint of the other one, as text; empty if it has none
   */
  public static String near(NearTo near, String inherited) {
    return join(near, inherited);
  }

  static String join(Constraint own, String rest) {
    return rest.isEmpty() ? of(own) : of(own) + INHERITED_SEPARATOR + rest;
  }

  /** What follows the first constraint of a text; empty if nothing does. */
  static String rest(String text) {
    int at = text.indexOf(INHERITED_SEPARATOR);
    return at < 0 ? "" : text.substring(at + 1);
  }

  /** The constraint that selects the nodes: that of the text, or the one that it has inherited. */
  public static Optional<Constraint> effective(String text) {
    return read(text.substring(text.lastIndexOf(INHERITED_SEPARATOR) + 1));
  }

  /** The constraint in the specification of an entry. */
  public static Optional<Constraint> in(ChildEntry entry) {
    return entry.storedSpec().flatMap(spec -> read(spec.constraint()));
  }

  /** Parses a constraint; empty if it is of a kind that only a newer version knows. */
  public static Optional<Constraint> read(String text) {
    int end = text.indexOf(INHERITED_SEPARATOR);
    String own = end < 0 ? text : text.substring(0, end);
    int at = own.indexOf(EQUALS);
    String kind = own.substring(0, Math.max(at, 0));
    String value = own.substring(at + 1);
    return switch (kind) {
      case "on" -> Optional.of(new OnNode(value));
      case "only" -> Optional.of(new OnlyOn(value));
      case "labels" ->
        Optional.of(new WithLabels(
            Arrays.stream(value.split(COMMA)).collect(Collectors.toUnmodifiableSet())));
      case "near" -> Optional.of(new NearTo(value));
      default -> Optional.empty();
    };
  }
}
