package io.supervised.cdi.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * The settings {@code supervised.context.*}.
 *
 * @param principal whether calls carry the caller's identity
 * @param enforceRoles whether children check {@code @RolesAllowed} and {@code @DenyAll}
 * @param roles the roles that calls carry in addition to those in annotations
 * @param mdcKeys the MDC entries that calls carry
 */
public record ContextOptions(
    boolean principal, boolean enforceRoles, List<String> roles, List<String> mdcKeys) {

  static ContextOptions read(Keys keys) {
    boolean enforceRoles = keys.flag("supervised.context.enforce-roles", false);
    String principalKey = "supervised.context.principal";
    boolean principal = keys.flag(principalKey, enforceRoles);
    if (enforceRoles && !principal) {
      keys.problem(
          principalKey,
          "false",
          "'true', because supervised.context.enforce-roles needs the caller's identity");
    }
    return new ContextOptions(
        principal,
        enforceRoles,
        list(keys, "supervised.context.roles"),
        list(keys, "supervised.context.mdc"));
  }

  private static List<String> list(Keys keys, String key) {
    return Stream.of(keys.warningOfQuotes(key).orElse("").split(",", -1))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .distinct()
        .toList();
  }
}
