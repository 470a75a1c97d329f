package io.supervised.engine.cluster.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A generated secret that the nodes of one user share on loopback, in a file that only this user can read. The first node creates it.
 *
 * @param files the first in whose directory this user can keep a private file is used. Without one, only the nodes that share this
 *     class can form a cluster.
 */
public record LocalSecret(List<Path> files) implements Authentication {

  private static final int BYTES = 32;
  private static final Pattern FORM = Pattern.compile("\\p{XDigit}{" + 2 * BYTES + "}");
  private static final String OF_THIS_PROCESS = generate();

  public LocalSecret {
    files = List.copyOf(files);
  }

  /** The secret in the home directory, or in the temporary directory for a user who has none or cannot write it. */
  public static LocalSecret ofUser() {
    String user = System.getProperty("user.name", "").replaceAll("[^\\w.-]", "_");
    return new LocalSecret(Stream.of(
            new File(System.getProperty("user.home", ""), ".supervised-secret"),
            new File(System.getProperty("java.io.tmpdir"), ".supervised-secret-" + user))
        .filter(File::isAbsolute) // the JDK gives an unknown user the home "?"
        .map(File::toPath)
        .toList());
  }

  @Override
  public NodeSocketFactory sockets(String node, byte[] notice) {
    return new SecretSocketFactory(HexFormat.of().parseHex(read()), notice, node);
  }

  @Override
  public String describeTrust() {
    return "Loopback only: every process of this user is trusted";
  }

  /** Creates the file if it is missing. */
  String read() {
    for (Path file : files) {
      try {
        Optional<String> secret = readOrCreate(file);
        if (secret.isPresent()) {
          return secret.get();
        }
      } catch (IOException | UnsupportedOperationException unusable) {
        TlsLog.LOG.debugf(unusable, "no secret can be kept in %s", file);
      }
    }
    return OF_THIS_PROCESS;
  }

  /**
   * Empty if the file is another user's, or its file system has no private files. A new temporary file is private, and shows who this
   * user is. As a link to it, the secret appears complete or not at all, and never replaces that of a concurrent node.
   */
  private static Optional<String> readOrCreate(Path file) throws IOException {
    Path draft = Files.createTempFile(requireNonNull(file.getParent()), ".supervised-", ".tmp");
    try {
      Optional<PosixFileAttributes> own = attributesOf(draft);
      if (own.filter(LocalSecret::isExposed).isPresent()) {
        return Optional.empty();
      }
      if (Files.notExists(file, NOFOLLOW_LINKS)) {
        publish(draft, file);
      }
      Optional<PosixFileAttributes> found = attributesOf(file);
      if (!found.map(PosixFileAttributes::owner).equals(own.map(PosixFileAttributes::owner))) {
        return Optional.empty();
      }
      if (found.filter(LocalSecret::isExposed).isPresent()) {
        throw TlsLog.LOG.exposedSecret(file);
      }
      String secret = new String(Files.readAllBytes(file), US_ASCII).strip();
      if (!FORM.matcher(secret).matches()) {
        throw TlsLog.LOG.damagedSecret(file);
      }
      return Optional.of(secret);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static void publish(Path draft, Path file) throws IOException {
    Files.writeString(draft, generate(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    try {
      Files.createLink(file, draft);
    } catch (FileAlreadyExistsException concurrent) {
      TlsLog.LOG.trace("another node has created the secret", concurrent);
    }
  }

  /** Empty on Windows, where the directories of a user are private by inheritance. */
  private static Optional<PosixFileAttributes> attributesOf(Path file) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
    return view == null ? Optional.empty() : Optional.of(view.readAttributes());
  }

  private static boolean isExposed(PosixFileAttributes file) {
    return !PosixFilePermissions.toString(file.permissions()).endsWith("------");
  }

  private static String generate() {
    byte[] secret = new byte[BYTES];
    new SecureRandom().nextBytes(secret);
    return HexFormat.of().formatHex(secret);
  }
}
