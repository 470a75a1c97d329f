package io.supervised.engine.child.ledger;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Marks a call as part of a unit of work. A request carries it in its context, after any {@link CallIdentity}.
 *
 * @param opens whether it is the first call of an ordinary bean's unit, which makes the called entity the coordinator
 * @param millisLeft the time until the deadline of the unit
 */
public record JoinedCall(UnitId id, boolean opens, long millisLeft) {

  private static final String NAME = "\0unit";

  public List<String> addTo(List<String> context) {
    List<String> extended = new ArrayList<>(context.size() + 2);
    extended.add(NAME);
    extended.add(opens + " " + millisLeft + " " + id.text());
    extended.addAll(context);
    return extended;
  }

  /** Whether a context, with or without an identity, is that of a joined call. */
  public static boolean isIn(List<String> context) {
    int at = positionIn(context);
    return context.size() > at && context.get(at).equals(NAME);
  }

  private static int positionIn(List<String> context) {
    return CallIdentity.isIn(context) ? 2 : 0;
  }

  /** Takes a context without an identity. */
  public static List<String> removeFrom(List<String> context) {
    return isIn(context) ? context.subList(2, context.size()) : context;
  }

  public static @Nullable JoinedCall from(List<String> context) {
    if (!isIn(context)) {
      return null;
    }
    String[] parts = context.get(positionIn(context) + 1).split(" ", 3);
    return new JoinedCall(
        UnitId.parse(parts[2]), Boolean.parseBoolean(parts[0]), Long.parseLong(parts[1]));
  }
}
