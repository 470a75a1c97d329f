package io.supervised.cdi.context;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who may do something.
 *
 * @param clauses a user needs one role of each list
 */
record Rule(List<List<String>> clauses) {

  static final Rule OPEN = new Rule(List.of());

  static Rule anyOf(List<String> roles) {
    return new Rule(List.of(roles));
  }

  Rule and(Rule other) {
    return new Rule(
        Stream.concat(clauses.stream(), other.clauses.stream()).distinct().toList());
  }

  Rule or(Rule other) {
    return new Rule(clauses.stream()
        .flatMap(own -> other.clauses.stream()
            .map(its ->
                Stream.concat(own.stream(), its.stream()).distinct().sorted().toList()))
        .distinct()
        .toList());
  }

  boolean isOpen() {
    return clauses.isEmpty();
  }

  /** Whether every user who satisfies this rule also satisfies the other. */
  boolean implies(Rule other) {
    return other.clauses.stream()
        .allMatch(
            its -> clauses.stream().anyMatch(own -> its.contains("**") || its.containsAll(own)));
  }

  /** The first clause that a user fails; null if there is none. */
  @Nullable
  List<String> failedBy(Identity user) {
    for (List<String> roles : clauses) {
      if (roles.stream().noneMatch(user::isInRole) && !user.equals(Identity.OPERATOR)) {
        return roles;
      }
    }
    return null;
  }
}
