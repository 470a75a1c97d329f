package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.registry.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreReaderTest {

  private List<String> problems = List.of();

  private Optional<Store> read(Map<String, String> settings) {
    Keys keys = new Keys(new TestSettings(settings));
    DataSourceLookup none = name -> {
      throw new IllegalStateException("no " + name);
    };
    Optional<Store> read = new StoreReader(keys, none).store("shop", 64);
    problems = keys.problems();
    return read;
  }

  @Test
  void nothing_outlives_the_cluster_unless_a_place_is_given() {
    assertThat(read(Map.of())).isEmpty();
    assertThat(problems).isEmpty();
  }

  @Test
  void children_are_stored_in_a_directory_or_in_a_database(@TempDir Path directory) {
    assertThat(read(Map.of("supervised.store.path", directory.toString())))
        .hasValueSatisfying(store -> assertThat(store.isShared()).isFalse());
    assertThat(read(Map.of("supervised.store.data-source", "orders")))
        .hasValueSatisfying(store -> assertThat(store.isShared()).isTrue());
    assertThat(problems).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'/data/shop'",
        "\u201c/data\u201d",
        "\u2018/data\u2019",
        "$HOME/shop",
        "%APPDATA%/shop",
        "~anna/shop",
        "shop # comment",
        "C:\tempshop",
        "C:datashop",
        "file://data/shop",
        "s3://bucket",
        "jdbc:h2:mem:",
        "=/data",
        "\u200b/data"
      })
  void a_mistyped_path_is_refused(String typed) {
    assertThat(read(Map.of("supervised.store.path", typed))).isEmpty();
    assertThat(problems).singleElement().asString().contains("supervised.store.path");
  }

  @Test
  void a_path_may_be_relative_or_in_the_home_directory_or_a_file_url(@TempDir Path directory) {
    assertThat(StorePath.parse("anna's data/c#"))
        .contains(Path.of("anna's data/c#").toAbsolutePath());
    assertThat(StorePath.parse("~/shop"))
        .contains(Path.of(System.getProperty("user.home"), "shop"));
    assertThat(StorePath.parse(directory.resolve("a b").toUri().toString()))
        .contains(directory.resolve("a b"));
  }

  @Test
  void refusing_is_opt_in_and_needs_a_store() {
    assertThat(
            read(Map.of("supervised.store.path", "data")).orElseThrow().policy().refuses())
        .isFalse();
    assertThat(
            read(Map.of("supervised.store.path", "data", "supervised.store.on-failure", "refuse"))
                .orElseThrow()
                .policy()
                .refuses())
        .isTrue();
    read(Map.of("supervised.store.on-failure", "refuse"));
    assertThat(problems).singleElement().asString().contains("supervised.store.on-failure");
  }

  @Test
  void both_at_once_are_a_mistake() {
    read(Map.of("supervised.store.path", "data", "supervised.store.data-source", "orders"));
    assertThat(problems)
        .singleElement()
        .asString()
        .contains("supervised.store.data-source", "supervised.store.path");
  }
}
