package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.testing.ForkLock;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Nodes in a JVM whose operating system reports errors in German. */
@ResourceLock(value = ForkLock.LOCK, mode = ResourceAccessMode.READ)
@Tag("processes")
class SystemLocaleTest {

  private static final String ENGLISH = "Connection refused";

  /** Main class of that JVM. */
  static final class TwoNodes {

    private TwoNodes() {}

    public static void main(String... arguments) {
      int port = Integer.parseInt(arguments[0]);
      System.out.println("= " + refusal(port));
      try (ClusterSupervisor a = start("a", port);
          ClusterSupervisor b = start("b", port)) {
        System.out.println("= " + a.localNode().name() + " and " + b.localNode().name());
      }
    }

    private static String refusal(int port) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return "somebody listens at " + port;
      } catch (IOException refused) {
        return String.valueOf(refused.getMessage());
      }
    }

    private static ClusterSupervisor start(String name, int port) {
      ClusterSupervisor node = new ClusterSupervisor(
          TestNodes.configuration(new ClusterOptions(
                  "language-test", new LocalDiscovery(port, TestPorts.NODES), 64, false, START))
              .named(name),
          List.of(),
          Subscriptions.NONE,
          SupervisorListener.NONE,
          TwoNodes.class.getClassLoader());
      node.start();
      return node;
    }
  }

  @Test
  void nodes_start_whatever_the_language_of_the_machine() throws Exception {
    Launcher.Result jvm = Launcher.quickJvm(TwoNodes.class, TestPorts.draw())
        .options("-Xmx128m")
        // LANGUAGE translates also where no German locale was made
        .environment(Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "de"))
        .run();
    String output = jvm.output();
    assertThat(jvm.exitCode()).as(output).isZero();
    List<String> printed = output.lines().filter(line -> line.startsWith("= ")).toList();
    assertThat(printed).as(output).hasSize(2).last().isEqualTo("= a and b");
    assumeFalse(
        printed.get(0).equals("= " + ENGLISH),
        "this machine has no German messages of its C library (on Debian: package 'locales'; on Ubuntu: 'language-pack-de-base')");
  }
}
