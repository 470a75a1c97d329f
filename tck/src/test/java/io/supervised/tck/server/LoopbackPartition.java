package io.supervised.tck.server;

import io.supervised.launcher.Launcher;
import java.util.concurrent.atomic.AtomicBoolean;

/** Drops the packets from and to a range of loopback ports, until it is closed or this JVM ends. */
final class LoopbackPartition implements AutoCloseable {

  private final String ports;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** The caller must own all ports from {@code first} to {@code last}. */
  LoopbackPartition(int first, int last) {
    ports = first + ":" + last;
    changeRule("--insert");
    Runtime.getRuntime().addShutdownHook(new Thread(this::close)); // if the test is broken off
  }

  /** It needs {@code iptables}, and the rights of root. */
  static boolean isPossible() {
    return Launcher.find("iptables").isPresent()
        && Launcher.program("iptables", "--wait", "--list-rules").run().exitCode() == 0;
  }

  private void changeRule(String change) {
    Launcher.program(
            "iptables",
            "--wait",
            change,
            "INPUT",
            "--in-interface",
            "lo",
            "--protocol",
            "tcp",
            "--match",
            "multiport",
            "--ports",
            ports,
            "--jump",
            "DROP")
        .runChecked();
  }

  @Override
  public void close() {
    if (!closed.getAndSet(true)) {
      changeRule("--delete");
    }
  }
}
