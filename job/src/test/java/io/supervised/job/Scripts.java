package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.awaitility.Awaitility.await;

import io.supervised.Supervisor;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.Payload;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** What the handlers of one test do, and what they have seen. The nodes of the kit share it, because they share a JVM. */
final class Scripts {

  /** The body of a handler. */
  interface Script {
    String run(JobContext job) throws Exception;
  }

  /** The input of a job, which names its script. */
  record Task(UUID script, String text) {}

  /** The forms of a task in other releases. Their names have the same length, so that a test can replace them in stored bytes. */
  record Same(UUID script, String text) {}

  record Wide(UUID script, String text, int copies) {}

  /** The start of an attempt. */
  record Start(String job, int attempt, String key, long fence, String node) {}

  /** The base of the handlers. */
  abstract static class Scripted implements JobHandler<Task, String> {
    @Inject
    Supervisor supervisor;

    @Override
    public String run(Task task, JobContext job) throws Exception {
      return KNOWN.get(task.script()).run(job, supervisor.localNode().name());
    }
  }

  private record Entry(Scripts owner, Script script) {
    String run(JobContext job, String node) throws Exception {
      owner.mostAtOnce.accumulateAndGet(owner.running.incrementAndGet(), Math::max);
      owner.starts.add(new Start(job.id(), job.attempt(), job.idempotencyKey(), job.fence(), node));
      try {
        return script.run(job);
      } catch (InterruptedException stop) {
        owner.interrupted.add(job.id());
        throw stop;
      } finally {
        owner.running.decrementAndGet();
      }
    }
  }

  private static final Map<UUID, Entry> KNOWN = new ConcurrentHashMap<>();

  final List<Start> starts = new CopyOnWriteArrayList<>();
  final List<String> interrupted = new CopyOnWriteArrayList<>();
  final AtomicInteger running = new AtomicInteger();
  final AtomicInteger mostAtOnce = new AtomicInteger();

  /** Each permit lets one {@link #blocking} job end. */
  final Semaphore gate = new Semaphore(0);

  Task task(Script script) {
    UUID id = UUID.randomUUID();
    KNOWN.put(id, new Entry(this, script));
    return new Task(id, "");
  }

  Task returning(String result) {
    return task(job -> result);
  }

  Task blocking() {
    return task(job -> {
      gate.acquire();
      return job.id();
    });
  }

  void openGate() {
    gate.release(1_000_000);
  }

  List<String> started() {
    return starts.stream().map(Start::job).toList();
  }

  void awaitRunning(int jobs) {
    await().atMost(SOON).until(() -> running.get() == jobs);
  }

  /** Submits an input as another release has encoded it. */
  static void submitEncoded(QueueGateway queue, String id, byte[] input) {
    var _ = queue.ask(new Request.Submit(
        Subject.job(id),
        new Payload(input, List.of()).encode(),
        Protocol.Placement.USUAL.toPlace(),
        JobQueue.UNLIMITED));
  }

  static <T> T awaited(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  static <R> R resultOf(Job<R> job) {
    return awaited(job.result(SOON));
  }
}
