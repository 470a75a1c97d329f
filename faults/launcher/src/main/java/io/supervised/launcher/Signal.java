package io.supervised.launcher;

import java.util.stream.LongStream;

/** The signals that tests send. */
public enum Signal {
  INT,
  /** Makes a JVM print its threads. */
  QUIT,
  KILL,
  TERM,
  STOP,
  CONT;

  /** Sends the signal to all processes at once, and ignores those that have exited. */
  public void send(long... pids) {
    Launcher.program("kill", "-" + name(), LongStream.of(pids).boxed().toList()).run();
  }
}
