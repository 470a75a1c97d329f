package io.supervised.engine.registry.store.journal;

import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.FailureText;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;

/**
 * The real file operations, tolerating a file system that cannot sync directories, as some SMB and Ceph mounts cannot.
 *
 * <p>The JDK reports the error only as a translated text. So a failure counts as missing support if it repeats and no sync has
 * ever succeeded. Any other failure is thrown.
 */
public final class LenientDirectorySync implements FileOperations {

  private final FileOperations disk;
  private boolean supported;
  private boolean warned;

  /** Uses {@code disk} only to sync directories. */
  public LenientDirectorySync(FileOperations disk) {
    this.disk = disk;
  }

  @Override
  public synchronized void syncDirectory(Path directory) throws IOException {
    try {
      disk.syncDirectory(directory);
      supported = true;
    } catch (ClosedChannelException interrupted) {
      throw interrupted;
    } catch (IOException failed) {
      if (supported || succeeds(directory)) {
        throw failed;
      }
      if (!warned) {
        warned = true;
        StoreLog.LOG.directoryNotSynced(directory, FailureText.of(failed));
      }
    }
  }

  private boolean succeeds(Path directory) {
    try {
      disk.syncDirectory(directory);
      return true;
    } catch (IOException again) {
      return false;
    }
  }
}
