package io.supervised.engine.base.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuildVersionTest {

  @Test
  void the_commit_is_abbreviated_and_follows_the_version() {
    assertThat(BuildVersion.of("1.2.3", "0123456789abcdef0123456789abcdef01234567"))
        .hasToString("1.2.3 (commit 01234567)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "HEAD", "${source.commit}"})
  void anything_but_a_hash_is_unknown(String recorded) {
    assertThat(BuildVersion.of("1.2.3", recorded).commit()).isEqualTo("unknown");
  }

  @Test
  void a_build_in_a_repository_knows_its_commit() {
    assertThat(BuildVersion.RUNNING.commit())
        .matches(isCheckedOut() && hasGit() ? "[0-9a-f]{7,8}" : "unknown|[0-9a-f]{7,8}");
  }

  /** A worktree has a file in place of the directory. */
  private static boolean isCheckedOut() {
    Path repository = Path.of("..", ".git");
    return Files.isRegularFile(repository) || Files.exists(repository.resolve("logs/HEAD"));
  }

  private static boolean hasGit() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .anyMatch(directory -> new File(directory, "git").canExecute());
  }
}
