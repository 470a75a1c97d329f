package io.supervised.tck.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.awaitility.Awaitility;

/** Runs etcd, the API server and the workload controllers on loopback. Without a kubelet, pods are admitted but never run. */
final class ControlPlane implements AutoCloseable {

  private static final String KUBECONFIG = """
      apiVersion: v1
      kind: Config
      current-context: test
      contexts: [{name: test, context: {cluster: test, user: test}}]
      clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}}]
      users: [{name: test, user: {token: "%s"}}]
      """;

  private final Path folder;
  private final List<LaunchedProcess> servers = new ArrayList<>();

  ControlPlane(Path folder) {
    this.folder = folder;
  }

  /** Skips the test if a program is not installed. */
  void start() throws IOException, GeneralSecurityException {
    int port = TestPorts.draw();
    writeCredentials(port);
    String clients = "http://127.0.0.1:" + (port + 1);
    String peers = "http://127.0.0.1:" + (port + 2);
    serve(
        "etcd",
        "--data-dir=etcd",
        "--listen-client-urls=" + clients,
        "--advertise-client-urls=" + clients,
        "--listen-peer-urls=" + peers,
        "--initial-advertise-peer-urls=" + peers,
        "--initial-cluster=default=" + peers);
    serve(
        "kube-apiserver",
        "--etcd-servers=" + clients,
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        "--endpoint-reconciler-type=none",
        "--secure-port=" + port,
        "--cert-dir=.",
        "--token-auth-file=tokens.csv",
        "--anonymous-auth=false",
        "--service-cluster-ip-range=192.0.2.0/24",
        "--service-account-issuer=test",
        "--service-account-key-file=accounts.key",
        "--service-account-signing-key-file=accounts.key");
    await("get --raw=/readyz", "^ok$");
    serve(
        "kube-controller-manager",
        "--kubeconfig=kubeconfig",
        "--secure-port=0",
        "--leader-elect=false",
        "--horizontal-pod-autoscaler-sync-period=1s",
        "--controllers=deployment,replicaset,statefulset,horizontalpodautoscaling,disruption,serviceaccount");
  }

  private void writeCredentials(int port) throws IOException, GeneralSecurityException {
    UUID token = UUID.randomUUID();
    Files.writeString(folder.resolve("tokens.csv"), token + ",test,1,system:masters\n");
    Files.writeString(folder.resolve("kubeconfig"), KUBECONFIG.formatted(port, token));
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(2048);
    String key = Base64.getMimeEncoder()
        .encodeToString(keys.generateKeyPair().getPrivate().getEncoded());
    Files.writeString(
        folder.resolve("accounts.key"),
        "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
  }

  /** Runs kubectl with space-separated arguments and a standard input. */
  Launcher.Result kubectl(String arguments, String input) throws IOException {
    Launcher.Result result = command(
            "kubectl", ("--kubeconfig=kubeconfig --request-timeout=2m " + arguments).split(" ", -1))
        .input(Files.writeString(folder.resolve("input"), input))
        .run();
    return new Launcher.Result(result.exitCode(), result.output().strip());
  }

  /** Repeats a kubectl command until its output contains the pattern. */
  void await(String arguments, String pattern) {
    Awaitility.await()
        .atMost(TestTimeouts.START)
        .pollInterval(Duration.ofMillis(300))
        .failFast(
            "a server has exited; see the logs in " + folder,
            () -> !servers.stream().allMatch(LaunchedProcess::isAlive))
        .untilAsserted(() -> assertThat(kubectl(arguments, "").output()).containsPattern(pattern));
  }

  private void serve(String program, String... arguments) {
    servers.add(
        command(program, arguments).log(folder.resolve(program + ".log")).start());
  }

  private Launcher command(String program, String... arguments) {
    Optional<Path> found = Launcher.find(
        program, System.getenv().getOrDefault("KUBERNETES_BIN", System.getenv("PATH")));
    assumeTrue(found.isPresent(), program + " is not installed");
    return Launcher.program(found.orElseThrow(), List.of(arguments))
        .editEnvironment(Map::clear) // the programs must never find the developer's own cluster
        .environment(Map.of("HOME", folder.toString()))
        .in(folder);
  }

  @Override
  public void close() {
    servers.forEach(LaunchedProcess::kill);
  }
}
