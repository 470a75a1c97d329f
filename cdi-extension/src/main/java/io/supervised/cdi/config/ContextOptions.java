package io.supervised.cdi.config;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings {@code supervised.context.*}.
 *
 * @param earlierNodesEnforce whether the operator has had the nodes of the previous release check roles, which this one always does
 * @param roles the roles that calls carry in addition to those in annotations
 * @param mdcKeys the MDC entries that calls carry
 */
public record ContextOptions(
    boolean earlierNodesEnforce, List<String> roles, List<String> mdcKeys) {

  /** No role contains these, but a list with a comment or another separator does. */
  private static final Pattern MISWRITTEN = Pattern.compile("(^|\\s)#|;");

  static ContextOptions read(Keys keys) {
    String rolesKey = "supervised.context.roles";
    List<String> roles = list(keys, rolesKey);
    if (roles.stream().anyMatch(role -> MISWRITTEN.matcher(role).find())) {
      keys.problem(
          rolesKey,
          String.join(",", roles),
          "roles that are separated by commas, without a comment");
    }
    String enforceKey = "supervised.context.enforce-roles";
    boolean enforced = keys.word(
            enforceKey, "'true', or no such key, because roles are always enforced", "true"::equals)
        .isPresent();
    return new ContextOptions(enforced, roles, list(keys, "supervised.context.mdc"));
  }

  private static List<String> list(Keys keys, String key) {
    return Stream.of(keys.warningOfQuotes(key).orElse("").split(",", -1))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .distinct()
        .toList();
  }
}
