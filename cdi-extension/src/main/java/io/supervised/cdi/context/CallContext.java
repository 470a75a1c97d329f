package io.supervised.cdi.context;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The context of one call, and its wire form of alternating names and values.
 *
 * @param values by the name of their propagator
 * @param trace the entries of the tracing library, unchanged
 */
record CallContext(Identity identity, Map<String, String> values, List<String> trace) {

  private static final String PRINCIPAL = "supervised.principal";
  private static final String ROLE = "supervised.role";
  private static final String OPERATOR = "supervised.operator";
  private static final String VALUE = "supervised.value.";

  /** The user that the called code sees, and passes on. */
  Identity actingUser() {
    return identity.equals(Identity.OPERATOR) ? Identity.ANONYMOUS : identity;
  }

  List<String> encode() {
    List<String> entries = new ArrayList<>(trace);
    identity.name().ifPresent(name -> Collections.addAll(entries, PRINCIPAL, name));
    if (identity.equals(Identity.OPERATOR)) {
      Collections.addAll(entries, OPERATOR, ""); // the previous release would pass a role on
    } else {
      identity.roles().forEach(role -> Collections.addAll(entries, ROLE, role));
    }
    values.forEach((name, value) -> Collections.addAll(entries, VALUE + name, value));
    return entries;
  }

  static CallContext decode(List<String> entries) {
    Optional<String> principal = Optional.empty();
    Set<String> roles = new HashSet<>();
    Map<String, String> values = new HashMap<>();
    List<String> trace = new ArrayList<>();
    for (int i = 0; i + 1 < entries.size(); i += 2) {
      String name = entries.get(i);
      String value = entries.get(i + 1);
      if (name.equals(PRINCIPAL)) {
        principal = Optional.of(value);
      } else if (name.equals(ROLE)) {
        roles.add(value);
      } else if (name.equals(OPERATOR)) {
        roles.addAll(Identity.OPERATOR.roles());
      } else if (name.startsWith(VALUE)) {
        values.put(name.substring(VALUE.length()), value);
      } else {
        Collections.addAll(trace, name, value);
      }
    }
    return new CallContext(new Identity(principal, roles), values, trace);
  }
}
