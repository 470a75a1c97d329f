package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.lock.FencedLocks;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.opentest4j.TestAbortedException;

/** Runs the {@code @QuarkusTest} classes in {@code src/quarkus}, if Quarkus is among the chosen servers. */
@Tag("servers")
@EnabledIfSystemProperty(named = "supervised.tck.servers", matches = "all|.*quarkus.*")
class QuarkusBeansTest {

  @Test
  void the_tests_of_a_quarkus_application_pass() throws Exception {
    Path folder = ServerFiles.work().resolve("quarkus-tests");
    Archives archives = new Archives(folder.resolve("archives"), Archives.libraries(), true, true);
    Path locks = ClassFiles.sourceOf(FencedLocks.class);
    try (PortArea ports = PortArea.draw()) {
      Path reports = new QuarkusProject(
              folder.resolve("project"), archives, List.of(locks, testKit()))
          .test(ports.transport());
      assertThat(reports).isDirectoryContaining("glob:**/TEST-*InjectionTest.xml");
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
  }

  /** The jar of {@code supervised-junit}, which is not among the libraries of an application. */
  static Path testKit() {
    return Path.of(System.getProperty("supervised.tck.test-kit"));
  }
}
