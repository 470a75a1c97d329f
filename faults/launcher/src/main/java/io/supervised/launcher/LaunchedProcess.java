package io.supervised.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A process that a {@link Launcher} has started. An interrupt does not end a wait for its exit, so that cleanup completes. */
public final class LaunchedProcess implements AutoCloseable {

  private final Process process;

  LaunchedProcess(Process process) {
    this.process = process;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Writes a line to the standard input, and returns false if the process no longer reads it. */
  public boolean send(String line) {
    try {
      Writer input = process.outputWriter(UTF_8);
      input.write(line + "\n");
      input.flush();
      return true;
    } catch (IOException closed) {
      return false;
    }
  }

  /** Waits for the next line of output. The result is empty if the output has ended. */
  public Optional<String> readLine() {
    try {
      return Optional.ofNullable(process.inputReader(UTF_8).readLine());
    } catch (IOException closedByKill) {
      return Optional.empty();
    }
  }

  /** The remaining lines of output, as they arrive. */
  public Stream<String> lines() {
    return Stream.generate(this::readLine)
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow);
  }

  /**
   * Waits for the next line of output.
   *
   * @throws IllegalStateException if the output has ended
   */
  public String answer() {
    return readLine()
        .orElseThrow(() -> new IllegalStateException("Process " + pid() + " has ended"));
  }

  /** Sends a line, and waits for the {@link #answer}. */
  public String ask(String line) {
    send(line);
    return answer();
  }

  String readToEnd() {
    try {
      return new String(process.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Ends the standard input, which most nodes take as the request to shut down. */
  public void closeInput() {
    try {
      process.getOutputStream().close();
    } catch (IOException exited) {
      // nothing reads the input any more
    }
  }

  /** Sends SIGTERM without waiting. The streams stay open. */
  public void terminate() {
    process.toHandle().destroy();
  }

  /** Sends SIGKILL without waiting. */
  public void beginKill() {
    process.destroyForcibly();
  }

  /** Sends SIGKILL, and waits for the exit. */
  public void kill() {
    beginKill();
    awaitExit();
  }

  /** Sends SIGKILL to all processes before it waits for the first exit. */
  public static void killAll(Collection<LaunchedProcess> processes) {
    processes.forEach(LaunchedProcess::beginKill);
    processes.forEach(LaunchedProcess::awaitExit);
  }

  /** Kills the process and those that it has started, and waits for its own exit. */
  public void killWithDescendants() {
    List<ProcessHandle> descendants = process.descendants().toList();
    beginKill();
    descendants.forEach(ProcessHandle::destroyForcibly);
    awaitExit();
  }

  /** Waits without a limit, and returns the exit code. */
  public int awaitExit() {
    awaitExit(Duration.ofNanos(Long.MAX_VALUE));
    return process.exitValue();
  }

  /** Returns whether the process has exited in time. */
  public boolean awaitExit(Duration limit) {
    long begun = System.nanoTime();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          // Process.onExit waits by process id, which another process may have taken meanwhile.
          return process.waitFor(
              limit.toNanos() - (System.nanoTime() - begun), TimeUnit.NANOSECONDS);
        } catch (InterruptedException deferred) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Kills the process unless it exits in time, and returns the exit code. */
  public int awaitExitOrKill(Duration limit) {
    if (!awaitExit(limit)) {
      beginKill();
    }
    return awaitExit();
  }

  /** Completes with the exit code. */
  public CompletableFuture<Integer> onExit() {
    return process.onExit().thenApply(Process::exitValue);
  }

  /** Ends the standard input, and waits for the exit. */
  @Override
  public void close() {
    closeInput();
    awaitExit();
  }
}
