package io.supervised.tck.lifetime;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Records the steps of probes in a file, since a stopping server may no longer answer requests or write its log. */
public final class Logbook {

  /** The system property that names the file. */
  public static final String FILE = "tck.logbook";

  private Logbook() {}

  /** Runs a step, and appends a line with its name, followed by its exception if it fails. */
  public static void record(String name, Callable<?> step) {
    String line = name;
    try {
      step.call();
    } catch (Exception failed) {
      line += " failed: " + failed.toString().replaceAll("\\s+", " ");
    }
    try {
      Files.writeString(Path.of(System.getProperty(FILE)), line + "\n", CREATE, APPEND);
    } catch (IOException unwritten) {
      throw new UncheckedIOException(unwritten);
    }
  }
}
