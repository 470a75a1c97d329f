package io.supervised.comparison;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The jars that {@code .ci/build-previous} has built, in the folder that the system property {@code previous} names. */
final class PreviousRelease {
  private static final String FOLDER = System.getProperty("previous", "");
  private static final Pattern LIBRARY =
      Pattern.compile("(supervised-(?:api|impl|cdi-extension|workflow))-.*\\.jar");

  private PreviousRelease() {}

  static boolean isGiven() {
    return !FOLDER.isEmpty();
  }

  /** The class path of this JVM, with these jars in place of the current ones. */
  static String classPath() {
    String current = System.getProperty("java.class.path");
    String previous = Stream.of(current.split(File.pathSeparator, -1))
        .map(PreviousRelease::replace)
        .collect(Collectors.joining(File.pathSeparator));
    if (previous.equals(current)) {
      throw new IllegalStateException("the class path has no jar of Supervised to replace");
    }
    return previous;
  }

  private static String replace(String entry) {
    Matcher library = LIBRARY.matcher(new File(entry).getName());
    if (!library.matches()) {
      return entry;
    }
    Path jar = Path.of(FOLDER, library.group(1) + ".jar").toAbsolutePath();
    if (!Files.exists(jar)) {
      throw new IllegalArgumentException(jar + " is missing; run .ci/build-previous");
    }
    return jar.toString();
  }
}
