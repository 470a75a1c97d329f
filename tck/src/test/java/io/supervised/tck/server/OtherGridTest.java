package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Proves;
import io.supervised.tck.server.Server.MissingException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** Applications that bring an Infinispan of another minor version, on the first of the chosen servers. */
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@MethodSource("io.supervised.tck.server.kind.Servers#first")
@Tag("servers")
class OtherGridTest {

  private static final String OTHER = "16.0.8";
  private static final List<String> ARTIFACTS =
      List.of("infinispan-core", "infinispan-commons", "infinispan-counter-api");

  /** The server logs the exception of a failed deployment, often several times. */
  private static final Pattern FAILED_DEPLOYMENT = Pattern.compile("Exception.*SUPV02751");

  @Parameter
  @SuppressWarnings("NullAway.Init") // JUnit sets it
  Server server;

  private List<Path> others;

  @BeforeEach
  void obtain() {
    try {
      server.obtain();
      others = ARTIFACTS.stream()
          .map(artifact -> Maven.artifact("org.infinispan:" + artifact + ":" + OTHER + ":jar"))
          .toList();
    } catch (MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
  }

  @Test
  @Proves("servers: another Infinispan instead of ours is one error at the start")
  void another_infinispan_is_told_of() throws IOException {
    List<Path> libraries = new ArrayList<>(Archives.libraries());
    libraries.removeIf(
        jar -> ARTIFACTS.stream().anyMatch(jar.getFileName().toString()::startsWith));
    libraries.addAll(others);
    assertIsToldOnce("-other", libraries, "SUPV02751");
  }

  @Test
  @Proves("servers: another Infinispan beside ours is one message at the start")
  void two_of_them_are_told_of() throws IOException {
    List<Path> libraries = new ArrayList<>(Archives.libraries());
    libraries.addAll(others);
    // These servers choose which jar comes first. If that is the other one, the node refuses it.
    String ids = server.id().matches("liberty|quarkus") ? "SUPV00209|SUPV02751" : "SUPV00209";
    assertIsToldOnce("-two", libraries, ids);
  }

  private void assertIsToldOnce(String name, List<Path> libraries, String ids) throws IOException {
    try (ServerCluster cluster = new ServerCluster(server, name, libraries)) {
      ServerNode node = cluster.begin("a");
      Starting.holds(() -> assertThat(node.said()).containsPattern("(SUPV00209|SUPV02751).*\\R"));
      assertThat(node.said().lines().filter(Pattern.compile(ids).asPredicate()))
          .isNotEmpty()
          .allMatch(line -> line.contains(OTHER))
          .filteredOn(FAILED_DEPLOYMENT.asPredicate().negate())
          .hasSizeLessThan(2);
    }
  }
}
