package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes whose connections are encrypted. */
@Tag("proves:trust")
@Tag("nodes")
class SecureClusterTest {

  private static final String SECRET = "what-only-our-nodes-know";
  private static final String NEXT = "what-they-will-know-tomorrow";

  /** Without it, the caller takes the CPU from the nodes that derive their keys. */
  private static final Duration THINK_TIME = Duration.ofMillis(5);

  static class Door {

    private final ChildContext self;

    Door(ChildContext self) {
      this.self = self;
    }

    String knock() {
      return "hello";
    }

    /** Returns the calling node and the identity in its certificate. */
    String describeCaller() {
      return self.caller()
          .map(caller -> caller.node() + " as " + caller.certificate().orElse("itself"))
          .orElse("nobody");
    }
  }

  private final LogCapture log = new LogCapture();
  private final TestNodes nodes = new TestNodes("secure-test");
  private final ExecutorService caller = Executors.newSingleThreadExecutor();

  @AfterEach
  void stop() {
    caller.shutdownNow();
    nodes.close();
    log.close();
  }

  private ClusterSupervisor start(String name, String secret) {
    return start(name, TestSecrets.of(secret));
  }

  private ClusterSupervisor start(String name, Credentials credentials) {
    ClusterOptions options = nodes.options().with(credentials);
    SupervisedBean door = SupervisedBean.of(
        "door", Door.class, self -> InstanceFactory.of(() -> new Door(self)).create(self));
    return nodes.start(nodes.configuration().in(options).with(LONG_LEASE).named(name), door);
  }

  /** The child may still be moving to a node that has just joined. */
  private static ClusterSupervisor finalHost(List<ClusterSupervisor> all) {
    await()
        .atMost(SOON)
        .until(() -> TestNodes.areBalanced(all) && TestNodes.areSettled(all, List.of("door")));
    return all.stream()
        .filter(node -> node.localChildren().contains("door"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Tag("gate")
  void nodes_with_the_same_secret_call_each_other_and_fail_over() {
    ClusterSupervisor a = start("a", SECRET);
    ClusterSupervisor b = start("b", SECRET);
    ClusterSupervisor c = start("c", SECRET);
    for (ClusterSupervisor node : List.of(a, b, c)) {
      assertThat(node.child(Door.class, "door").call(Door::knock)).isEqualTo("hello");
    }
    ClusterSupervisor host = finalHost(List.of(a, b, c));
    FaultInjection.crash(host);
    ClusterSupervisor left = host == a ? b : a;
    await().atMost(SOON).until(() -> left.nodes().size() == 2);
    assertThat(left.child(Door.class, "door").call(Door::knock)).isEqualTo("hello");
  }

  @Test
  void clusters_with_a_secret_and_without_one_share_the_ports_of_a_machine() {
    ClusterOptions other = new ClusterOptions(
        "open-test", nodes.options().discovery(), 4, false, nodes.options().startTimeout());
    ClusterSupervisor open = nodes.start(TestNodes.configuration(other).named("open"));
    ClusterSupervisor secure = start("secure", SECRET);
    ClusterSupervisor late = nodes.start(TestNodes.configuration(other).named("late"));
    await().atMost(SOON).until(() -> open.nodes().size() == 2);
    assertThat(late.nodes()).hasSize(2);
    assertThat(secure.nodes()).hasSize(1);
  }

  @Test
  void a_child_knows_its_caller() {
    ClusterSupervisor a = start("a", SECRET);
    ClusterSupervisor b = start("b", SECRET);
    ClusterSupervisor host = finalHost(List.of(a, b));
    ClusterSupervisor other = host == a ? b : a;
    String name = other.localNode().name();
    assertThat(other.child(Door.class, "door").call(Door::describeCaller))
        .isEqualTo(name + " as " + name);
    assertThat(host.child(Door.class, "door").call(Door::describeCaller))
        .isEqualTo(host.localNode().name() + " as itself");
  }

  /** Follows the operator's procedure: the new secret after the old one, then before it, then alone. */
  @Test
  void a_secret_is_changed_under_load_without_a_failed_call(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("secret");
    Files.writeString(file, SECRET);
    changeUnderLoad(
        SharedSecret.in(file, "secure-test", Clock.systemUTC()),
        () -> Files.writeString(file, SECRET + " " + NEXT),
        () -> Files.writeString(file, NEXT + " " + SECRET),
        () -> Files.writeString(file, NEXT));
  }

  /** A new certificate, and then a new authority: trusted beside the old one, signing, trusted alone. */
  @Test
  void certificates_are_renewed_under_load_without_a_failed_call(@TempDir Path folder)
      throws Exception {
    TestCertificateAuthority old = new TestCertificateAuthority("old");
    TestCertificateAuthority next = new TestCertificateAuthority("next");
    PemFiles files = old.files(folder, issued(old));
    changeUnderLoad(
        new CertificateFiles(files, List.of(), List.of()),
        () -> old.files(folder, issued(old)),
        () -> trust(files, old, next),
        () -> {
          next.files(folder, issued(next));
          trust(files, old, next);
        },
        () -> trust(files, next));
  }

  private static TestCertificateAuthority.Issued issued(TestCertificateAuthority authority)
      throws GeneralSecurityException {
    return authority.issue(
        "shop", TestCertificateAuthority.pair("EC"), TestCertificateAuthority.A_DAY);
  }

  private static void trust(PemFiles files, TestCertificateAuthority... authorities)
      throws Exception {
    StringBuilder all = new StringBuilder();
    for (TestCertificateAuthority authority : authorities) {
      all.append(TestCertificateAuthority.pem("CERTIFICATE", authority.certificate.getEncoded()));
    }
    Files.writeString(files.trust(), all);
  }

  private interface Step {
    void take() throws Exception;
  }

  /** After each step a node joins. */
  private void changeUnderLoad(Credentials credentials, Step... steps) throws Exception {
    ClusterSupervisor a = start("a", credentials);
    ClusterSupervisor b = start("b", credentials);
    AtomicBoolean ending = new AtomicBoolean();
    AtomicInteger rounds = new AtomicInteger();
    Future<?> calls = caller.submit(() -> {
      for (; !ending.get(); rounds.incrementAndGet()) {
        a.child(Door.class, "door").call(Door::knock);
        b.child(Door.class, "door").call(Door::knock);
        LockSupport.parkNanos(THINK_TIME.toNanos());
      }
    });
    int members = 2;
    for (Step step : steps) {
      step.take();
      long taken = System.nanoTime();
      start("joins-" + members, credentials);
      int expected = ++members;
      int before = rounds.get();
      await().atMost(SOON).until(() -> a.nodes().size() == expected);
      await().atMost(SOON).until(() -> rounds.get() > before + 20 || calls.isDone());
      // the next step relies on this one, which a node may ignore for one reload interval
      await()
          .atMost(SOON)
          .until(() -> System.nanoTime() - taken > ReloadingContext.RELOAD_INTERVAL_NANOS);
    }
    ending.set(true);
    assertThat(calls).succeedsWithin(SOON);
  }

  @Test
  void nodes_with_different_secrets_form_separate_clusters_and_log_it() {
    ClusterSupervisor ours = start("ours", SECRET);
    ClusterSupervisor theirs = start("theirs", "what-other-nodes-know");
    assertThat(ours.nodes()).hasSize(1);
    assertThat(theirs.nodes()).hasSize(1);
    await().atMost(SOON).until(() -> !log.with("SUPV00279").isEmpty());
    await().atMost(SOON).until(() -> !log.with("SUPV00280").isEmpty());
  }
}
