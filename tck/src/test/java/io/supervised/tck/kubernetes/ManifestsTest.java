package io.supervised.tck.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies the example manifests to namespaces that enforce Pod Security {@code restricted}. */
@Tag("processes")
@Execution(ExecutionMode.SAME_THREAD)
class ManifestsTest {

  private static final String APPLY = "apply --validate=strict --warnings-as-errors -f -";
  private static final String NAMESPACE = """
      apiVersion: v1
      kind: Namespace
      metadata:
        name: %s
        labels:
          pod-security.kubernetes.io/enforce: restricted
          pod-security.kubernetes.io/warn: restricted
      """;

  private static ControlPlane kubernetes;

  private final String namespace = UUID.randomUUID().toString();

  @BeforeAll
  static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    kubernetes = new ControlPlane(folder);
    kubernetes.start();
  }

  @AfterAll
  static void stop() {
    kubernetes.close();
  }

  @BeforeEach
  void createNamespace() throws Exception {
    succeed(APPLY, NAMESPACE.formatted(namespace));
    await("get serviceaccounts -o name", "serviceaccount/default");
  }

  @ParameterizedTest
  @ValueSource(strings = {"deployment", "statefulset"})
  void pods_are_admitted_and_the_autoscaler_controls_their_number(String kind) throws Exception {
    succeed(APPLY, manifest(kind));
    awaitPods(3);
    assertThat(succeed(
            "get pods -o jsonpath={.items[0].spec.containers[0].resources.requests.cpu}", ""))
        .as("the base of CPU utilization")
        .isNotEmpty();

    succeed("scale " + kind + " shop --replicas=11", "");
    await("get " + kind + " shop -o jsonpath={.spec.replicas}", "^10$");
    succeed(APPLY, manifest(kind)); // a new release must not reset the size
    assertThat(succeed("get " + kind + " shop -o jsonpath={.spec.replicas}", ""))
        .isEqualTo("10");
    awaitPods(10);
    await("get pdb shop -o jsonpath={.status.desiredHealthy}", "^9$");
  }

  @Test
  void a_pod_that_may_escalate_its_privileges_is_refused() throws Exception {
    var result =
        kubectl(APPLY, manifest("deployment").replace("allowPrivilegeEscalation: false", ""));

    assertThat(result.exitCode()).isNotZero();
    await("get deployment shop -o jsonpath={.status.conditions}", "violates PodSecurity");
    assertThat(succeed("get pods -o name", "")).isEmpty();
  }

  @Test
  void a_misspelt_field_is_refused() throws Exception {
    var result = kubectl(
        APPLY + " --dry-run=server", manifest("statefulset").replace("minReplicas", "minReplica"));

    assertThat(result.exitCode()).isNotZero();
    assertThat(result.output()).contains("unknown field \"spec.minReplica\"");
  }

  private void awaitPods(int count) {
    await("get pods -o name", "^(pod/shop-[\\w-]+\\s*){" + count + "}$");
  }

  private void await(String arguments, String pattern) {
    kubernetes.await("-n " + namespace + " " + arguments, pattern);
  }

  private String succeed(String arguments, String input) throws Exception {
    var result = kubectl(arguments, input);
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.output();
  }

  private Launcher.Result kubectl(String arguments, String input) throws Exception {
    return kubernetes.kubectl("-n " + namespace + " " + arguments, input);
  }

  private static String manifest(String kind) throws IOException {
    return Files.readString(Path.of("../examples/kubernetes", kind + ".yaml"));
  }
}
