package io.supervised.tck.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The sources of all modules. */
public final class Sources {

  private Sources() {}

  public static List<Path> all() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path folder : folders(Documents.ROOT)) {
      try (Stream<Path> files = Files.walk(folder)) {
        files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
      }
    }
    return sources;
  }

  /** Returns the source folders of a module and of its nested modules. */
  private static List<Path> folders(Path module) throws IOException {
    List<Path> folders = new ArrayList<>();
    try (Stream<Path> entries = Files.list(module)) {
      for (Path entry : entries.toList()) {
        if (entry.endsWith("src")) {
          folders.add(entry);
        } else if (Files.exists(entry.resolve("pom.xml"))) {
          folders.addAll(folders(entry));
        }
      }
    }
    return folders;
  }
}
