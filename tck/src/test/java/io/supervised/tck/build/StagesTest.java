package io.supervised.tck.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.docs.Promises;
import io.supervised.tck.server.Server;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Each test belongs to {@code .ci/run} or {@code .ci/full}, and each guarantee has a test in the gate. */
@TestInstance(Lifecycle.PER_CLASS)
class StagesTest {

  /** Sources whose tests another test runs in a build or JVM of their own, and that test. */
  private static final Map<String, String> RUN_BY = Map.of(
      "tck/src/quarkus/", "QuarkusBeansTest",
      "examples/quarkus/", "QuarkusExampleTest",
      "examples/archetype/src/main/resources/", "ArchetypeTest",
      "tck/src/test/java/io/supervised/tck/build/Hanging.java", "HangReportTest");

  private final List<Stage> stages = Stage.all();
  private final List<TestMethod> tests = TestMethod.all();

  StagesTest() throws Exception {}

  @Test
  void each_test_belongs_to_a_stage() {
    assertThat(tests)
        .filteredOn(test -> RUN_BY.keySet().stream().noneMatch(test.file()::startsWith))
        .filteredOn(test -> !isRun(test))
        .as(
            "tests that neither .ci/run nor .ci/full runs; check their class names, modules, tags and conditions")
        .isEmpty();
    assertThat(RUN_BY.values())
        .allMatch(runner ->
            tests.stream().anyMatch(test -> test.file().endsWith("/" + runner + ".java")));
  }

  @Test
  void each_tag_is_known_to_a_stage() {
    assertThat(tests.stream().flatMap(test -> test.tags().stream()).distinct())
        .filteredOn(tag -> !tag.startsWith("proves:"))
        .as("the tags of tests, and those of .ci/stages")
        .hasSameElementsAs(stages.stream()
            .flatMap(stage -> Stream.of(stage.tags().split("[!&|()]", -1)))
            .filter(tag -> !tag.isEmpty())
            .distinct()
            .toList());
  }

  @Test
  void each_guarantee_has_a_test_in_the_gate() throws IOException {
    List<String> proven = tests.stream()
        .filter(test -> stages.stream().anyMatch(stage -> stage.isInGate() && stage.runs(test)))
        .flatMap(TestMethod::guarantees)
        .toList();

    assertThat(Promises.read().ids())
        .filteredOn(id -> !proven.contains(id))
        .as("guarantees without a test in .ci/run; give one of their tests the tag 'gate'")
        .isEmpty();
  }

  @Test
  void each_server_has_a_stage() {
    assertThat(stages.stream()
            .flatMap(stage -> stage.property("servers"))
            .flatMap(names -> Stream.of(names.split(",", -1))))
        .hasSameElementsAs(Servers.all().stream().map(Server::id).toList());
  }

  @Test
  void a_test_that_no_build_would_run_is_in_no_stage(@TempDir Path folder) throws IOException {
    Path source = Files.writeString(folder.resolve("SampleTest.java"), """
        class SampleTest {
          @Test void quick() {}
          @Nested @Tag("nodes") class Inner { @Test void slow() {} }
          @Test @EnabledIfSystemProperty(named = "releases", matches = "true") @Tag("deployments") void enabled() {}
          @Test @EnabledIfSystemProperty(named = "releases", matches = "true") void enabledInAnotherStage() {}
          class Unmarked { @Test void notNested() {} }
        }
        class SampleIT { @Test void misnamed() {} }
        """);
    List<TestMethod> samples = TestMethod.in(List.of(source));

    assertThat(samples).hasSize(6);
    assertThat(runIn("impl", samples)).containsExactly("quick", "slow", "enabled");
    assertThat(runIn("unlisted", samples)).isEmpty();
  }

  @Test
  void a_test_has_the_tags_of_its_superclass(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("Base.java"), "@Tag(\"nodes\") abstract class Base {}");
    Path source = Files.writeString(
        folder.resolve("SubTest.java"), "class SubTest extends Base { @Test void slow() {} }");

    assertThat(TestMethod.in(List.of(source)))
        .flatExtracting(TestMethod::tags)
        .containsExactly("nodes");
  }

  private Stream<String> runIn(String module, List<TestMethod> samples) {
    return samples.stream()
        .map(test ->
            new TestMethod(module + "/src/", test.name(), test.annotations(), test.discoverable()))
        .filter(this::isRun)
        .map(TestMethod::name);
  }

  private boolean isRun(TestMethod test) {
    return stages.stream().anyMatch(stage -> stage.runs(test));
  }
}
