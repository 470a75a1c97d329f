package io.supervised.engine.segment.directory;

import io.supervised.ChildSpec;
import io.supervised.Constraint.NearTo;
import io.supervised.engine.segment.OperationLog;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The namespace of one supervisor. A named supervisor prefixes its children's names with its own name and a colon; all
 * other names belong to the unnamed supervisor.
 *
 * @param prefix empty for the unnamed supervisor
 * @param supervisors the names of all named supervisors
 */
public record SupervisorScope(String prefix, Set<String> supervisors) {

  private static final char COLON = ':';

  /** The names of the supervisor without a name. */
  public static SupervisorScope unnamed(Set<String> supervisors) {
    return new SupervisorScope("", supervisors.isEmpty() ? Set.of() : Set.copyOf(supervisors));
  }

  /** The names of a named supervisor. */
  public SupervisorScope named(String supervisor) {
    if (!supervisors.contains(supervisor)) {
      throw OperationLog.LOG.noSupervisor(supervisor, supervisors);
    }
    return new SupervisorScope(supervisor + COLON, supervisors);
  }

  /** The scope that a name belongs to. */
  public static SupervisorScope of(String full, Set<String> supervisors) {
    SupervisorScope unnamed = unnamed(supervisors);
    String owner = unnamed.owner(full);
    return owner == null ? unnamed : unnamed.named(owner);
  }

  private @Nullable String owner(String full) {
    int at = full.indexOf(COLON);
    String first = full.substring(0, Math.max(at, 0));
    return supervisors.contains(first) ? first : null;
  }

  /** The supervisor's name; empty if it has none. */
  public String supervisor() {
    return prefix.isEmpty() ? "" : prefix.substring(0, prefix.length() - 1);
  }

  /**
   * Converts a name that users of this supervisor use to the cluster-wide name.
   *
   * @throws IllegalArgumentException if no child of this supervisor can have the name
   */
  public String full(@Nullable String name) {
    String full = prefix + ChildNames.checkedName(name);
    if (!has(full)) {
      throw OperationLog.LOG.reservedName(full, String.valueOf(owner(full)));
    }
    return full;
  }

  /** The same specification with the full names of children. */
  public <T> ChildSpec<T> full(ChildSpec<T> spec) {
    return renamed(spec, this::full);
  }

  /** The same specification with the names that users of this supervisor use. */
  public <T> ChildSpec<T> local(ChildSpec<T> spec) {
    return renamed(spec, this::local);
  }

  private static <T> ChildSpec<T> renamed(ChildSpec<T> spec, UnaryOperator<String> name) {
    ChildSpec.Builder<T> all = ChildSpec.of(spec.type()).named(name.apply(spec.name()));
    spec.restart().ifPresent(all::restart);
    spec.restartLimit().ifPresent(limit -> all.maxRestarts(limit.maxRestarts(), limit.window()));
    spec.arguments().forEach(all::argument);
    spec.shutdownTimeout().ifPresent(all::shutdownTimeout);
    spec.constraint()
        .map(where -> where instanceof NearTo near ? new NearTo(name.apply(near.child())) : where)
        .ifPresent(where -> ChildSpecConverter.constrain(all, where));
    return all.build();
  }

  public boolean has(String full) {
    return prefix.isEmpty() ? owner(full) == null : full.startsWith(prefix);
  }

  /** Converts a cluster-wide name to the name that users of this supervisor use. */
  public String local(String full) {
    return full.substring(prefix.length());
  }
}
