package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.supervised.NoSuchChildException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.feature.watch.StateVersion;
import io.supervised.engine.feature.watch.WatchedMethod;
import io.supervised.engine.feature.watch.Watches;
import io.supervised.engine.testing.TestTimeouts;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.flow.FlowPublisherVerification;

/** The publisher of {@code watch}, for a simulated child whose state changes after each read. */
class WatchPublisherTest {
  private static final String CHILD = "counter";

  /** How long the TCK looks for a signal that must not come, and how often for one that must. */
  private static final long GLANCE_MILLIS = 20;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong count = new AtomicLong();
  private final Codec codec = new Codec(
      AllowList.of(List.of(), List.of()),
      List.of(),
      getClass().getClassLoader(),
      1 << 20,
      NoReferences.INSTANCE);

  @AfterEach
  void stopThreads() {
    threads.shutdown();
  }

  /** The TCK has no code for its untested rules. Those for multicast do not apply, because a subscriber skips to the latest value. */
  @TestFactory
  Stream<DynamicTest> it_passes_the_reactive_streams_tck() {
    List<Method> rules = Stream.of(FlowPublisherVerification.class.getMethods())
        .filter(rule -> rule.getName().matches("(required|stochastic|optional)_(?!.*multicast).*"))
        .sorted(Comparator.comparing(Method::getName))
        .toList();
    assertThat(rules).hasSize(28);
    return rules.stream().map(rule -> dynamicTest(rule.getName(), () -> verify(rule)));
  }

  private void verify(Method rule) throws ReflectiveOperationException {
    // Rule 3.13 gives the collector only 100 ms, and the TCK looks only once for the error of rule
    // 3.9.
    if (rule.getName().matches(".*_spec3(09|13)_.*")) {
      await()
          .atMost(TestTimeouts.SOON)
          .ignoreExceptions()
          .untilAsserted(() -> rule.invoke(new Verification()));
    } else {
      rule.invoke(new Verification());
    }
  }

  @Test
  void watches_that_differ_have_a_bounded_number_of_reads_in_flight() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    Watches node = node(tasks::add);
    List<CompletableFuture<Object>> reads = new ArrayList<>();
    List<CompletableFuture<Object>> waits = new ArrayList<>();
    for (int user = 0; user < 100; user++) {
      WatchedMethod method = new WatchedMethod(node, CHILD, user, codec, known -> {
        reads.add(new CompletableFuture<>());
        return reads.get(reads.size() - 1);
      });
      waits.add(method.await(any -> true, TestTimeouts.SOON));
    }

    for (int answered = 0; answered < 100; answered++) {
      runAll(tasks);
      assertThat(reads).hasSize(Math.min(100, answered + 16));
      reads.get(answered).complete(nextReply());
    }
    runAll(tasks);

    assertThat(waits).allMatch(CompletableFuture::isDone);
  }

  @Test
  void a_watch_does_not_share_a_read_that_began_before_it() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    CompletableFuture<Void> replies = new CompletableFuture<>();
    WatchedMethod method = new WatchedMethod(node(tasks::add), CHILD, "count", codec, known -> {
      Object reply = nextReply();
      return replies.thenApply(sent -> reply);
    });
    CompletableFuture<Object> first = method.await(any -> true, TestTimeouts.SOON);
    CompletableFuture<Object> second = method.await(any -> true, TestTimeouts.SOON);
    runAll(tasks);
    CompletableFuture<Object> late = method.await(any -> true, TestTimeouts.SOON);

    replies.complete(null);
    runAll(tasks);

    assertThat(Stream.of(first, second, late).map(wait -> wait.getNow(null)))
        .containsExactly(1L, 1L, 2L);
  }

  private static void runAll(Queue<Runnable> tasks) {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private Object nextReply() {
    long value = count.incrementAndGet();
    return List.of(new StateVersion("start", "state" + value).text(), value);
  }

  private static Watches node(Executor callbacks) {
    NodeId self = new NodeId(new UUID(1, 1));
    return new Watches(
        new FixedCluster(self, List.of(self), Map.of(CHILD, self)),
        child -> CompletableFuture.completedStage(
            Optional.of(known -> known.matches(new StateVersion("start", "later")))),
        () -> 0,
        () -> 0,
        (to, frame) -> false,
        (millis, task) -> callbacks.execute(task),
        callbacks);
  }

  private final class Verification extends FlowPublisherVerification<Object> {
    Verification() {
      super(new TestEnvironment(TestTimeouts.SOON.toMillis(), GLANCE_MILLIS, GLANCE_MILLIS));
    }

    private WatchedMethod watch(Function<String, CompletionStage<?>> reads) {
      return new WatchedMethod(node(threads), CHILD, "count", codec, reads);
    }

    @Override
    public Flow.Publisher<Object> createFlowPublisher(long elements) {
      WatchedMethod endless = watch(known -> CompletableFuture.completedStage(nextReply()));
      return subscriber ->
          endless.subscribe(subscriber == null ? null : new Limit(subscriber, elements));
    }

    @Override
    public Flow.Publisher<Object> createFailedFlowPublisher() {
      return watch(known -> CompletableFuture.failedFuture(new NoSuchChildException(CHILD)));
    }
  }

  /** A watch never completes, but many rules need a finite stream. Demand and cancellation go directly to the watch. */
  private static final class Limit implements Flow.Subscriber<Object> {
    private final Flow.Subscriber<? super Object> subscriber;
    private long left;
    private Flow.Subscription subscription;

    Limit(Flow.Subscriber<? super Object> subscriber, long elements) {
      this.subscriber = subscriber;
      this.left = elements;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
      subscription = given;
      subscriber.onSubscribe(given);
      completeIfExhausted();
    }

    @Override
    public void onNext(Object value) {
      left--;
      subscriber.onNext(value);
      completeIfExhausted();
    }

    private void completeIfExhausted() {
      if (left == 0) {
        subscription.cancel();
        subscriber.onComplete();
      }
    }

    @Override
    public void onError(Throwable failure) {
      subscriber.onError(failure);
    }

    @Override
    public void onComplete() {
      subscriber.onComplete();
    }
  }
}
