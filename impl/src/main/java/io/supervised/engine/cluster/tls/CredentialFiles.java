package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads files with secrets, keys and certificates. Errors name the file and the cause, and never quote its content. */
final class CredentialFiles {

  private CredentialFiles() {}

  static byte[] read(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException missing) {
      throw new IOException("there is no file " + file.toAbsolutePath(), missing);
    } catch (IOException unreadable) {
      throw new IOException(
          Files.isDirectory(file)
              ? file + " is a directory, not a file"
              : "file " + file + " cannot be read by this process",
          unreadable);
    }
  }

  /** Decodes strictly, and removes byte-order marks: also inner ones, which come from concatenating files. */
  static String readText(Path file) throws IOException {
    byte[] content = read(file);
    try {
      String text =
          charsetOf(content).newDecoder().decode(ByteBuffer.wrap(content)).toString();
      if (text.indexOf('\0') < 0) {
        return text.replace("\uFEFF", "");
      }
    } catch (CharacterCodingException otherEncoding) {
      // reported below
    }
    throw new IOException("file " + file + " has an unknown encoding; save it as UTF-8");
  }

  /** UTF-16 if a byte-order mark says so, otherwise UTF-8. */
  static Charset charsetOf(byte[] content) {
    char mark = content.length < 2 ? 0 : ByteBuffer.wrap(content).getChar();
    return mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
  }
}
