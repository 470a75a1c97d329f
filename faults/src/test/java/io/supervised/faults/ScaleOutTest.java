package io.supervised.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.DatabaseKind;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A small {@link ScaleOutRun}, in which the founding node leaves. */
@Tag("processes")
@Tag("proves:elastic")
class ScaleOutTest {

  @Test
  void a_cluster_grows_and_shrinks_through_postgresql_without_a_failed_or_lost_call(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path results) throws Exception {
    try (DatabaseServer database = new DatabaseServer(DatabaseKind.POSTGRESQL)) {
      long verified = ScaleOutRun.run(
          "--jdbc-url=" + database.url(),
          "--nodes=3",
          "--step=2",
          "--calls=20",
          "--pause=50",
          "--patient",
          "--port=" + TestPorts.draw(),
          "--results=" + results);

      assertThat(verified).isGreaterThanOrEqualTo(20 * (1 + 3 + 2));
    }
  }
}
