package io.supervised.engine.testing;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.engine.ClusterSupervisor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A thread that makes numbered calls without waiting for replies. Three of four calls are casts. */
public final class StreamingCaller extends Thread {

  private static final int MAX_IN_FLIGHT = 40;
  private static final int REPLY_INTERVAL = 4;

  private final String id = UUID.randomUUID().toString();
  private final ClusterSupervisor node;
  private final Map<String, Semaphore> permits = new HashMap<>();
  private final AtomicInteger made = new AtomicInteger();
  private final Map<String, Queue<Integer>> succeeded = new ConcurrentHashMap<>();
  private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
  private volatile boolean ended;

  /** A call that did not succeed. */
  public record Failure(String child, int number, Throwable thrown) {}

  public StreamingCaller(ClusterSupervisor node, List<String> children) {
    super("streamer-" + node.localNode());
    this.node = node;
    children.forEach(child -> permits.put(child, new Semaphore(MAX_IN_FLIGHT)));
  }

  /** The caller id that the children record. */
  public String id() {
    return id;
  }

  @Override
  public void run() {
    while (!ended
        || made.get() % REPLY_INTERVAL
            != 1) { // the last call has a reply, which follows all earlier calls
      permits.keySet().forEach(child -> send(child, made.get()));
      made.incrementAndGet();
    }
  }

  private void send(String name, int number) {
    Child<RecordingBean> child = node.child(RecordingBean.class, name);
    boolean expectsReply = number % REPLY_INTERVAL == 0;
    try {
      if (expectsReply) {
        acquirePermits(name, 1);
        var _ = child
            .callAsync(bean -> bean.write(id, number))
            .whenComplete((none, failed) -> onCompletion(name, number, failed));
      } else {
        child.cast(bean -> bean.write(id, number));
      }
    } catch (RuntimeException failed) {
      if (expectsReply) {
        onCompletion(name, number, failed);
      } else {
        failures.add(new Failure(name, number, failed));
      }
    }
  }

  private void acquirePermits(String child, int calls) {
    try {
      if (!requireNonNull(permits.get(child))
          .tryAcquire(calls, SOON.toSeconds(), TimeUnit.SECONDS)) {
        throw new AssertionError("calls of " + id + " to " + child + " do not end");
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw new AssertionError(stop);
    }
  }

  private void onCompletion(String child, int number, @Nullable Throwable failed) {
    if (failed == null) {
      succeeded.computeIfAbsent(child, none -> new ConcurrentLinkedQueue<>()).add(number);
    } else {
      failures.add(new Failure(child, number, failed));
    }
    requireNonNull(permits.get(child)).release();
  }

  /** Waits for some more rounds of calls. */
  public void awaitProgress() {
    int before = made.get();
    await().atMost(SOON).until(() -> made.get() > before + 5 * MAX_IN_FLIGHT);
  }

  /** Stops calling, and waits for the calls in flight. */
  public void end() {
    ended = true;
    try {
      join();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    permits.keySet().forEach(child -> acquirePermits(child, MAX_IN_FLIGHT));
    permits.values().forEach(each -> each.release(MAX_IN_FLIGHT));
  }

  /** The number of calls to each child. */
  public int made() {
    return made.get();
  }

  public List<Failure> failures() {
    return List.copyOf(failures);
  }

  /** The calls to a child that were confirmed. */
  public List<Integer> succeeded(String child) {
    return List.copyOf(succeeded.getOrDefault(child, new ConcurrentLinkedQueue<>()));
  }
}
