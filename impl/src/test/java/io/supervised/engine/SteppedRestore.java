package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;

import io.supervised.QuorumLostException;
import io.supervised.engine.admin.backup.BackupContext;
import io.supervised.engine.admin.backup.ClusterRestore;
import io.supervised.engine.admin.backup.RestoreResult;
import io.supervised.engine.segment.command.RegistrarClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** A restore that a test can disturb between its commands. */
record SteppedRestore(ClusterSupervisor node, Path backup, boolean replace) {

  /** Makes the current command fail. */
  static void fail() {
    throw new QuorumLostException("injected");
  }

  /** Runs an action when about half the segments of a {@link TransferBank} have been sent their children. */
  void halfway(Runnable action) {
    run(command -> {
      if (command == TransferBank.SEGMENTS / 2 + 2) {
        action.run();
      }
    });
  }

  /** {@code beforeCommand} gets the number of commands so far, without their repetitions. */
  RestoreResult run(IntConsumer beforeCommand) {
    AtomicInteger commands = new AtomicInteger();
    Thread restoring = Thread.currentThread();
    RegistrarClient stepping = new RegistrarClient(
        registrar -> {
          if (Thread.currentThread().equals(restoring)) {
            beforeCommand.accept(commands.getAndIncrement());
          }
          return node.slot.routerFor(registrar);
        },
        SOON,
        node.slot.current().orElseThrow().parts().hosting.segments.threads()::after,
        System::nanoTime);
    BackupContext real =
        MaintenanceWiring.backups(node.slot.current().orElseThrow().parts());
    ClusterRestore restore = new ClusterRestore(new BackupContext(
        real.cluster(),
        real.segments(),
        real.maxCallBytes(),
        real.state(),
        real.registry(),
        real.names(),
        stepping,
        real.survey(),
        real.codec()));
    try (InputStream in = Files.newInputStream(backup)) {
      return restore.restore(in, replace);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
