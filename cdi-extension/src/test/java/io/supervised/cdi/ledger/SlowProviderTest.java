package io.supervised.cdi.ledger;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Committer;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The threads and the memory that a node spends on entities which wait for a provider. */
@Tag("nodes")
@Tag("gate")
class SlowProviderTest {

  private static final int JOBS = 12;
  private static final AtomicInteger REQUESTS = new AtomicInteger();
  private static final CompletableFuture<Void> OPENED = new CompletableFuture<>();

  private static volatile CompletableFuture<Void> provider = new CompletableFuture<>();
  private static Application app;
  private static Entities<Job> jobs;

  public enum Way {
    REMINDER,
    ASYNCHRONOUS_REMINDER,
    MESSAGE,
    EVENT
  }

  public record Attempt() {}

  public record AsynchronousAttempt() {}

  @SupervisedEntity
  @DeliveryPolicy(maxConcurrent = 3, maxAttempts = 1)
  public static class Job {
    @Inject
    ChildContext self;

    @Inject
    Entities<Job> others;

    @Inject
    @Durable
    Event<Attempt> attempts;

    @Keep
    int documents;

    public void start(Way way) {
      switch (way) {
        case REMINDER -> self.remind("attempt", Duration.ZERO, new Attempt());
        case ASYNCHRONOUS_REMINDER ->
          self.remind("attempt", Duration.ZERO, new AsynchronousAttempt());
        case MESSAGE -> self.sendReliably(others.child(self.id()), new Attempt());
        case EVENT -> attempts.fire(new Attempt());
      }
    }

    @Receive
    public void attempt(Attempt attempt) {
      request().join();
    }

    @Receive
    public CompletionStage<Void> attemptAsync(AsynchronousAttempt attempt) {
      return request().copy();
    }

    @ReadOnly
    public int documents() {
      return documents;
    }

    public int add(String document) {
      return ++documents;
    }
  }

  @SupervisedEntity
  public static class Connection {
    @Keep
    int uses;

    @PostConstruct
    void open() {
      OPENED.join();
    }

    public void use() {
      uses++;
    }
  }

  @ApplicationScoped
  public static class Notifier {
    void on(@Observes @Durable Attempt attempt) {
      request().join();
    }
  }

  private static CompletableFuture<Void> request() {
    CompletableFuture<Void> answer = provider;
    REQUESTS.incrementAndGet();
    return answer;
  }

  @BeforeAll
  static void start() {
    app =
        Application.start(TestPorts.draw(), Map.of(), Job.class, Notifier.class, Connection.class);
    jobs = app.supervisor().entities(Job.class);
  }

  @AfterAll
  static void stop() {
    app.close();
  }

  @BeforeEach
  void holdProvider() {
    provider = new CompletableFuture<>();
    REQUESTS.set(0);
  }

  @AfterEach
  void noMemoryRemains() {
    provider.complete(null);
    await().atMost(SOON).until(() -> app.supervisor().meters().callBytes() == 0);
  }

  @ParameterizedTest
  @EnumSource
  void deliveries_beyond_the_limit_wait_and_delay_neither_calls_nor_a_restart(Way way) {
    IntStream.range(0, 3).forEach(id -> jobs.get(way + "-" + id).start(way));
    awaitRequests(3);
    IntStream.range(3, JOBS).forEach(id -> jobs.get(way + "-" + id).start(way));
    app.supervisor().restartChild("job/" + way + "-3");

    assertThat(IntStream.range(3, JOBS).map(id -> jobs.get(way + "-" + id).add("")))
        .containsOnly(1);
    assertThat(REQUESTS).hasValue(3);
    provider.complete(null);
    awaitRequests(JOBS);
  }

  /** Otherwise the writes of all due children would queue up in front of those of the calls. */
  @Test
  void a_delivery_keeps_its_place_until_its_write_is_acknowledged() {
    IntStream.range(0, JOBS).forEach(id -> jobs.get("written-" + id).start(Way.REMINDER));
    awaitRequests(3);
    HeldWrites writes = new HeldWrites(new AtomicInteger(), new CompletableFuture<>());
    List<Committer.Observer> observers =
        new ArchiveProbe(app.supervisor()).registry().committer().observers();
    observers.add(writes);
    try {
      provider.complete(null);
      await().atMost(SOON).until(() -> writes.count().get() >= 3);

      assertThat(jobs.get("written-" + (JOBS - 1)).documents()).isZero();
      assertThat(REQUESTS).hasValue(3);
    } finally {
      observers.remove(writes);
      writes.released().complete(null);
    }
    awaitRequests(JOBS);
  }

  private record HeldWrites(AtomicInteger count, CompletableFuture<Void> released)
      implements Committer.Observer {

    @Override
    public void begun(String key, ChildEntry entry) {}

    @Override
    public boolean holds(Runnable acknowledgement) {
      count.incrementAndGet();
      var _ = released.thenRun(acknowledgement);
      return true;
    }
  }

  @Test
  void waiting_calls_are_limited_in_bytes_and_leave_room_for_other_entities() {
    block("full");
    String document = "x".repeat(1_000_000);
    List<CompletableFuture<Integer>> calls = new ArrayList<>();
    while (calls.size() <= Runtime.getRuntime().maxMemory() / 8 / document.length() + 2) {
      String distinct = new String(document); // it counts in full, but shares the characters
      calls.add(jobs.child("full").callAsync(job -> job.add(distinct)).toCompletableFuture());
    }

    assertThat(calls.get(calls.size() - 1))
        .failsWithin(SOON)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(OverloadedException.class)
        .withMessageStartingWith("SUPV01781");
    assertThat(jobs.child("roomy").callAsync(job -> job.add(document))).succeedsWithin(SOON);
    await()
        .atMost(SOON)
        .until(() -> app.supervisor().problems().all().stream()
            .anyMatch(problem -> problem.kind().equals("call-memory-full")));
  }

  @Test
  void an_expired_call_leaves_the_mailbox_of_a_blocked_entity() {
    block("stuck");
    WeakReference<String> argument = sendBriefly("x".repeat(100));

    await().atMost(SOON).until(() -> {
      System.gc();
      return argument.get() == null;
    });
  }

  @Test
  void a_burst_of_creations_beyond_the_start_limit_is_served_in_order() {
    List<CompletionStage<Integer>> calls = IntStream.range(0, 600)
        .mapToObj(call -> jobs.child(call % 300).callAsync(job -> job.add("")))
        .toList();

    for (int call = 0; call < calls.size(); call++) {
      assertThat(calls.get(call)).succeedsWithin(SOON).isEqualTo(1 + call / 300);
    }
  }

  @Test
  void a_call_that_is_refused_behind_slow_starts_creates_no_entity() {
    Entities<Connection> connections = app.supervisor().entities(Connection.class);
    List<String> refused =
        await().atMost(SOON).until(() -> refusedOfBurst(connections), ids -> !ids.isEmpty());
    OPENED.complete(null);
    connections.get(0).use();

    assertThat(connections.ids()).doesNotContainAnyElementsOf(refused);
  }

  private static List<String> refusedOfBurst(Entities<Connection> connections) {
    List<CompletableFuture<String>> calls = Stream.generate(
            () -> UUID.randomUUID().toString())
        .limit(200)
        .map(id -> connections
            .child(id)
            .within(Duration.ofMillis(500))
            .runAsync(Connection::use)
            .handle((done, failure) -> failure instanceof OverloadedException ? id : "")
            .toCompletableFuture())
        .toList();
    return calls.stream()
        .map(CompletableFuture::join)
        .filter(id -> !id.isEmpty())
        .toList();
  }

  private static WeakReference<String> sendBriefly(String document) {
    assertThat(
            jobs.child("stuck").within(Duration.ofMillis(50)).callAsync(job -> job.add(document)))
        .failsWithin(SOON);
    return new WeakReference<>(document);
  }

  private static void block(String id) {
    jobs.get(id).start(Way.REMINDER);
    awaitRequests(1);
  }

  private static void awaitRequests(int count) {
    await().atMost(SOON).until(() -> REQUESTS.get() == count);
  }
}
