package io.supervised.engine.registry.store.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** The file operations that change a journal directory. Tests replace them to inject faults. */
public interface FileOperations {

  FileOperations REAL = new FileOperations() {};

  /** Creates a file that only the user of this process may read, since it holds application data. */
  default FileChannel create(Path file) throws IOException {
    FileAttribute<?>[] ownerOnly = isPosix(file)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
    return FileChannel.open(
        file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly);
  }

  default FileChannel reopen(Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.WRITE);
  }

  /** Returns the number of bytes written, which may be fewer than given. */
  default int write(FileChannel file, ByteBuffer bytes, long position) throws IOException {
    return file.write(bytes, position);
  }

  default void truncate(FileChannel file, long size) throws IOException {
    file.truncate(size);
  }

  default void sync(FileChannel file) throws IOException {
    file.force(false);
  }

  /** Makes the names in a directory durable. Windows cannot open a directory for that. */
  default void syncDirectory(Path directory) throws IOException {
    if (isPosix(directory)) {
      try (FileChannel channel = FileChannel.open(directory)) {
        channel.force(true);
      }
    }
  }

  /** Fails if the target exists. */
  default void rename(Path from, Path to) throws IOException {
    Files.move(from, to);
  }

  default void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
