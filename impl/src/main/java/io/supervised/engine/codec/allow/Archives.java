package io.supervised.engine.codec.allow;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.security.CodeSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the jars and directories that contain a class, however the server names them. */
final class Archives {

  private static final Pattern RELEASE_DIRECTORY = Pattern.compile("META-INF/versions/\\d+/$");

  private Archives() {}

  /**
   * Returns the roots as text, because {@code URL.equals} resolves host names. The code source does not suffice: it may be absent, or name
   * a separate jar of the classes that the runtime has transformed.
   */
  static Set<String> of(Class<?> type) {
    Set<String> roots = new HashSet<>();
    CodeSource source = type.getProtectionDomain().getCodeSource();
    if (source != null && source.getLocation() != null) {
      roots.add(root(source.getLocation(), type));
    }
    ClassLoader loader = type.getClassLoader();
    if (loader != null) {
      try {
        Collections.list(loader.getResources(type.getName().replace('.', '/') + ".class"))
            .forEach(file -> roots.add(root(file, type)));
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
    return roots;
  }

  /** Counts the segments of a class file's path instead of matching them, since a URL may escape their characters. */
  private static String root(URL location, Class<?> type) {
    String text = location.toString();
    if (!text.endsWith(".class")) {
      return text;
    }
    int end = text.length();
    for (int left = type.getName().split("\\.", -1).length; left > 0 && end > 0; left--) {
      end = text.lastIndexOf('/', end - 1);
    }
    return end < 0
        ? text
        : RELEASE_DIRECTORY.matcher(text.substring(0, end + 1)).replaceFirst("");
  }
}
