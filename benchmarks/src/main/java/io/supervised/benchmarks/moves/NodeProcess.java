package io.supervised.benchmarks.moves;

import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.nio.file.Path;

/** A node in a process of its own, seen from here. */
final class NodeProcess implements Node {

  private final LaunchedProcess process;

  /** One that has joined. */
  NodeProcess(String name, String cluster, Path departures, int children) {
    process = Launcher.jvm(NodeMain.class, name, cluster, departures, children)
        .options("-Xmx512m", "-Dconcurrent=" + Integer.getInteger("concurrent", 4))
        .answering()
        .start();
    process.answer();
  }

  @Override
  public void begin() {
    process.ask(NodeMain.BEGIN);
  }

  @Override
  public Seen seen() {
    return Seen.parse(process.ask(NodeMain.SEEN));
  }

  @Override
  public void leave() {
    process.close();
  }
}
