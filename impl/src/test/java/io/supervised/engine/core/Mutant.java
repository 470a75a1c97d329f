package io.supervised.engine.core;

import io.supervised.engine.core.Plan.Family;
import java.util.Map;
import java.util.TreeMap;

/**
 * The protocol with one of its rules broken.
 *
 * @param rules the replacement code for each {@link Rule}, by the failure that the rule prevents
 * @param breaks the invariants that may be violated, by their ids
 * @param family the schedules that are expected to find it
 *
 */
record Mutant(Map<String, String> rules, String breaks, Family family) {

  /** Without the rule: as if its statement, its link of a chain of calls, or its part of a condition were not there. */
  static Mutant without(String rule, String breaks) {
    return instead(rule, "$0", breaks);
  }

  /** With a condition that always holds. */
  static Mutant always(String rule, String breaks) {
    return instead(rule, "true", breaks);
  }

  /** With a condition that never holds. */
  static Mutant never(String rule, String breaks) {
    return instead(rule, "false", breaks);
  }

  /** With other code, made of the {@linkplain Rule#parts parts} of the rule where that is enough. */
  static Mutant instead(String rule, String code, String breaks) {
    return new Mutant(Map.of(rule, code), breaks, Family.ANY);
  }

  /** In a cluster that does not wait for its {@link LastWriters}, as with a database store. That wait hides it, or makes it much rarer. */
  Mutant withoutLastWriters() {
    return and(always("dispensing with writers", breaks));
  }

  Mutant foundBy(Family other) {
    return new Mutant(rules, breaks, other);
  }

  /** With another rule broken too, which would hide it. */
  Mutant and(Mutant other) {
    Map<String, String> both = new TreeMap<>(rules);
    both.putAll(other.rules);
    return new Mutant(both, breaks, family);
  }

  @Override
  public String toString() {
    return "nothing against " + String.join(" and ", rules.keySet());
  }
}
