package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ValueAdapterTest {

  /** Injected nowhere, so Quarkus would remove it. */
  @ApplicationScoped
  public static class PathAdapter implements ValueAdapter<Path, String> {
    @Override
    public String toStored(Path path) {
      return path.toString();
    }

    @Override
    public Path fromStored(String text) {
      return Path.of(text);
    }
  }

  @SupervisedEntity
  public static class Folder {
    @Keep
    private List<Path> files;

    public void set(List<Path> other) {
      files = other;
    }

    public List<Path> files() {
      return files;
    }
  }

  @Inject
  Supervisor supervisor;

  @Inject
  Entities<Folder> folders;

  @Test
  void an_adapter_applies_to_calls_and_states() {
    folders.get(1).set(List.of(Path.of("a", "b")));
    supervisor.restartChild("folder/1");
    assertThat(folders.get(1).files()).containsExactly(Path.of("a", "b"));
  }
}
