package io.supervised.engine.admin.backup;

import io.supervised.engine.registry.SavedChild;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/** An uploaded backup in a temporary file that only this process's user can read. A restore reads it several times. */
final class SpooledBackup implements AutoCloseable {

  private final FileChannel file;

  SpooledBackup() throws IOException {
    file = temporaryFile("supervised-restore-");
  }

  static FileChannel temporaryFile(String prefix) throws IOException {
    return FileChannel.open(
        Files.createTempFile(prefix, null),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  /** Verifies the upload while it is copied, so that the file grows only by what belongs to an intact backup. */
  BackupSummary fill(InputStream upload, int maxChildBytes, Consumer<SavedChild> check)
      throws IOException {
    OutputStream copy = Channels.newOutputStream(file);
    InputStream copying = new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = upload.read(bytes, offset, length);
        copy.write(bytes, offset, Math.max(0, count));
        return count;
      }
    };
    return BackupReader.read(copying, maxChildBytes, check);
  }

  BackupSummary read(Consumer<SavedChild> consumer) throws IOException {
    return BackupReader.read(Channels.newInputStream(file.position(0)), consumer);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
