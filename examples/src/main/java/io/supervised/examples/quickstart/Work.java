package io.supervised.examples.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The list of files, which is identical on every node. */
@ApplicationScoped
class Work {

  static final String FILES = "quick-start.files";
  static final String PACE = "quick-start.pace";

  private List<Path> files = List.of();

  /** Reads paths separated by NUL, which no file name can contain. */
  @Inject
  void read(@ConfigProperty(name = FILES) Path list) throws IOException {
    files = Stream.of(Files.readString(list).split("\0", -1)).map(Path::of).toList();
  }

  Path file(int index) {
    return files.get(index);
  }

  static void write(List<Path> files, Path list) throws IOException {
    Files.writeString(list, String.join("\0", files.stream().map(Path::toString).toList()));
  }
}
