package io.supervised.engine.testing;

import static io.supervised.engine.testing.TestTimeouts.START;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A node in this JVM, and others in processes of their own that can be killed. */
public final class ProcessCluster implements AutoCloseable {

  private final Path folder;
  private final int callers;
  private final Map<String, LaunchedProcess> processes = new LinkedHashMap<>();
  private final ClusterSupervisor localNode;
  private final int port = TestPorts.draw();
  private int started;

  /** Starts the given number of processes and callers per process, and joins them. Their records are written to the folder. */
  public ProcessCluster(Path folder, int count, int callers) throws IOException {
    this.folder = folder;
    this.callers = callers;
    localNode = RecordingProcess.start("here", folder, callers, port);
    try {
      for (int i = 0; i < count; i++) {
        spawn();
      }
      awaitMembers();
      await().atMost(START).until(this::allHaveChildren);
    } catch (RuntimeException failed) {
      close(); // or its processes keep running and join those of the next test
      throw failed;
    }
  }

  /** The node in this JVM. */
  public ClusterSupervisor localNode() {
    return localNode;
  }

  /** The names of the live callers. */
  public List<String> callers() {
    return Stream.concat(Stream.of("here"), processes.keySet().stream())
        .flatMap(node -> RecordingProcess.callers(node, callers).stream())
        .toList();
  }

  /** The process that is to be killed next. */
  public String oldest() {
    return processes.keySet().iterator().next();
  }

  /** Kills the oldest process with SIGKILL, and returns once it is no longer a member. */
  public void killOne() {
    requireNonNull(processes.remove(oldest())).kill();
    awaitMembers();
  }

  /** Starts one more process, and returns when it runs its share of the children. */
  public void startOne() {
    spawn();
    awaitMembers();
    await().atMost(START).until(this::allHaveChildren);
  }

  private void awaitMembers() {
    await().atMost(START).until(() -> localNode.nodes().size() == processes.size() + 1);
  }

  /** Whether each child runs on its preferred node, and each node has a child. */
  private boolean allHaveChildren() {
    return RecordingProcess.names().allMatch(this::isOnPreferredNode)
        && RecordingProcess.names()
                .flatMap(name -> localNode.whereIs(name).stream())
                .distinct()
                .count()
            == processes.size() + 1;
  }

  private boolean isOnPreferredNode(String child) {
    Optional<ClusterNode> where = localNode.whereIs(child);
    return where.isPresent()
        && where.equals(localNode.explain(child).candidates().stream().findFirst());
  }

  private void spawn() {
    String name = "p" + started;
    started++;
    processes.put(
        name,
        Launcher.quickJvm(RecordingProcess.class, name, folder, callers, port)
            .options("-Xmx128m")
            .log(folder.resolve(name + ".log"))
            .start());
  }

  @Override
  public void close() {
    localNode.close();
    LaunchedProcess.killAll(processes.values());
  }
}
