package io.supervised.engine.codec.allow;

import static io.supervised.engine.codec.log.CodecMessages.MESSAGES;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Matches classes by name: {@code com.acme.Order} matches that class, {@code com.acme.*} its package, and
 * {@code com.acme.**} also the subpackages. A nested class is written with a dollar sign.
 *
 * @param names of classes
 * @param packages whose classes match
 * @param roots of packages whose classes match at any depth
 */
record ClassPatterns(Set<String> names, Set<String> packages, Set<String> roots) {

  /** No configured pattern has the empty root. */
  static final ClassPatterns ALL = new ClassPatterns(Set.of(), Set.of(), Set.of(""));

  private static final String PART = "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*";
  private static final Pattern FORM = Pattern.compile(PART + "(\\." + PART + ")*(\\.\\*\\*?)?");

  /**
   * Parses patterns.
   *
   * @throws io.supervised.StartupException if a pattern has none of the three forms; {@code **} alone is invalid
   */
  static ClassPatterns of(List<String> patterns) {
    Set<String> names = new HashSet<>();
    Set<String> packages = new HashSet<>();
    Set<String> roots = new HashSet<>();
    for (String pattern : patterns) {
      String text = pattern.strip();
      if (!isPattern(text)) {
        throw MESSAGES.badPattern(pattern);
      } else if (text.endsWith(".**")) {
        roots.add(text.substring(0, text.length() - 3));
      } else if (text.endsWith(".*")) {
        packages.add(text.substring(0, text.length() - 2));
      } else {
        names.add(text);
      }
    }
    return new ClassPatterns(Set.copyOf(names), Set.copyOf(packages), Set.copyOf(roots));
  }

  /** Whether the text has one of the three forms. */
  static boolean isPattern(String text) {
    return FORM.matcher(text).matches();
  }

  boolean matches(Class<?> type) {
    String packageName = type.getPackageName();
    return names.contains(type.getName())
        || packages.contains(packageName)
        || roots.stream()
            .anyMatch(root ->
                root.isEmpty() || packageName.equals(root) || packageName.startsWith(root + "."));
  }
}
