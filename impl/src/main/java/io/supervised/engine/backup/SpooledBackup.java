package io.supervised.engine.backup;

import io.supervised.engine.registry.SavedChild;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/** An uploaded backup in a temporary file that only this process's user can read. A restore reads it several times. */
final class SpooledBackup implements AutoCloseable {

  private final FileChannel file;

  SpooledBackup() throws IOException {
    file = FileChannel.open(
        Files.createTempFile("supervised-restore-", null),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  void fill(InputStream upload) throws IOException {
    upload.transferTo(Channels.newOutputStream(file));
  }

  BackupSummary read(Consumer<SavedChild> consumer) throws IOException {
    return BackupReader.read(Channels.newInputStream(file.position(0)), consumer);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
