package io.supervised.tck.server;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The classes of a package and of those below it, whether they are in a folder or in a jar. */
final class ClassFiles {

  private final Path source;
  private final String folder;

  private ClassFiles(Path source, String folder) {
    this.source = source;
    this.folder = folder;
  }

  /** Those of the package that a class is in. */
  static ClassFiles besides(Class<?> one) {
    return new ClassFiles(sourceOf(one), one.getPackageName().replace('.', '/'));
  }

  /** Those in a folder that a compiler has filled. */
  static ClassFiles in(Path classes) {
    return new ClassFiles(classes, "");
  }

  /** The folder or jar from which a class was loaded. */
  static Path sourceOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException odd) {
      throw new IllegalStateException(odd);
    }
  }

  /** Puts those that are wanted, by their paths from the root, into an archive. */
  void addTo(JarFileWriter out, String prefix, Predicate<String> wanted) throws IOException {
    if (Files.isDirectory(source)) {
      add(source, out, prefix, wanted);
    } else {
      try (FileSystem jar =
          FileSystems.newFileSystem(URI.create("jar:" + source.toUri()), Map.of())) {
        add(jar.getPath("/"), out, prefix, wanted);
      }
    }
  }

  private void add(Path root, JarFileWriter out, String prefix, Predicate<String> wanted)
      throws IOException {
    List<Path> files;
    try (Stream<Path> inside = Files.walk(root.resolve(folder))) {
      files = inside.filter(file -> file.toString().endsWith(".class")).sorted().toList();
    }
    for (Path file : files) {
      String name = root.relativize(file).toString().replace('\\', '/');
      if (wanted.test(name)) {
        out.add(prefix + name, Files.readAllBytes(file));
      }
    }
  }
}
