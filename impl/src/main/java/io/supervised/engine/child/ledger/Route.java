package io.supervised.engine.child.ledger;

import static io.supervised.engine.base.reflect.Reflection.simpleName;

import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The destination of a {@link PendingMessage}. */
public sealed interface Route {
  /**
   * A reminder.
   *
   * @param period in milliseconds; 0 if it fires once. With a cron rule, it is set only when the reminder is parked, to the time between
   *     the failed occurrence and the one with which it resumes.
   * @param cron null unless it repeats by a cron expression
   */
  record ToSelf(String name, long period, @Nullable CronRule cron) implements Route {

    public ToSelf(String name, long period) {
      this(name, period, null);
    }

    /** The period at which it repeats; 0 if it has none. */
    long fixedRate() {
      return cron == null ? period : 0;
    }

    boolean repeatsLike(ToSelf other) {
      return fixedRate() == other.fixedRate() && Objects.equals(cron, other.cron);
    }
  }

  /**
   * A reliable message.
   *
   * @param type the key of the type by which the receiver is called
   * @param context the call context of the sender, such as its trace and user, and the name of the type
   */
  record ToChild(String child, long type, List<String> context) implements Route {
    /** The name of the last entry of the context. A route that was stored at level 2 lacks it. */
    private static final String TYPE = "\0type";

    /** The name of an entry that keeps a message from creating its receiver implicitly. Format level 8 ignores it. */
    private static final String RELAYED = "\0relayed";

    /** Returns the context of a message that only a {@code @Creates} method lets create its receiver. */
    public static List<String> relayed(List<String> context) {
      return Stream.concat(Stream.of(RELAYED, ""), context.stream()).toList();
    }

    public static boolean isRelayed(List<String> context) {
      return !context.isEmpty() && context.get(0).equals(RELAYED);
    }

    public static ToChild of(String child, Class<?> type, List<String> context) {
      return new ToChild(
          child,
          MethodTable.key(type),
          Stream.concat(context.stream(), Stream.of(TYPE, type.getName())).toList());
    }

    /** Whether a bean is of the type by which the receiver is called, or of that type after a move. */
    public boolean reaches(Class<?> bean) {
      return Declarations.typesOf(bean).stream().anyMatch(each -> MethodTable.key(each) == type)
          || hasMovedType(bean, context);
    }

    /** Whether the type that the context of a message names is gone, and a bean has one with the same simple name. */
    public static boolean hasMovedType(Class<?> bean, List<String> context) {
      if (context.size() < 2 || !context.get(context.size() - 2).equals(TYPE)) {
        return false;
      }
      String name = context.get(context.size() - 1);
      try {
        Class.forName(name, false, bean.getClassLoader());
        return false;
      } catch (ClassNotFoundException gone) {
        return Declarations.typesOf(bean).stream()
            .anyMatch(each -> simpleName(each.getName()).equals(simpleName(name)));
      }
    }
  }

  /**
   * A durable event, for the observers on the node that runs its sender.
   *
   * @param tags what selects its observers, besides its class
   */
  record ToObservers(List<String> tags) implements Route {

    /** The receiver of all events, so that they share one queue. No child can have this name. */
    public static final String RECEIVER = "(observers)";
  }

  /** A child reference that can receive reliable messages. */
  interface Receiver {
    /** Throws {@link IllegalArgumentException} if the child does not accept the message. */
    ToChild routeFor(Object message);

    /** The cluster-wide name of the child. */
    String fullName();

    /** The type by which the child is called. */
    Class<?> type();
  }
}
