package io.supervised.engine.base.version;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/**
 * The version of Supervised and the commit from which it was built, which tells two builds of one version apart.
 *
 * @param version empty if the jar's manifest is not visible
 * @param commit the first digits of its hash; {@code unknown} for a build without Git
 */
public record BuildVersion(String version, String commit) {

  private static final int DIGITS = 8;

  public static final BuildVersion RUNNING = of(
      Objects.toString(BuildVersion.class.getPackage().getImplementationVersion(), ""),
      recordedCommit());

  /** The hash is cut here, because the length of Git's own abbreviation depends on the clone. */
  static BuildVersion of(String version, String hash) {
    return new BuildVersion(
        version,
        hash.matches("[0-9a-f]{7,}")
            ? hash.substring(0, Math.min(DIGITS, hash.length()))
            : "unknown");
  }

  /** Maven writes the file; the build of an IDE may lack it. */
  private static String recordedCommit() {
    try (InputStream in = BuildVersion.class.getResourceAsStream("commit.txt")) {
      return in == null ? "" : new String(in.readAllBytes(), US_ASCII).strip();
    } catch (IOException unreadable) {
      return "";
    }
  }

  @Override
  public String toString() {
    return (version.isEmpty() ? "unknown" : version) + " (commit " + commit + ")";
  }
}
