package io.supervised.cdi.broadcast;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.Atomic;
import io.supervised.ChildContext;
import io.supervised.Concurrent;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Pipelined;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.SerializationException;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An event that a child fires shares the outcome of its call. */
@Tag("proves:events-after-commit")
@Tag("slow")
@Tag("gate")
class CommittedEventsTest {

  private static final List<String> SEEN = new CopyOnWriteArrayList<>();
  private static final String END = "end";
  private static volatile CompletableFuture<String> gate = new CompletableFuture<>();
  private static Application application;

  record Note(String text) {}

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(),
        List.of(new TransactionExtension()),
        Durable.class,
        HandedOff.class,
        Stateless.class,
        Streaming.class,
        Announcing.class,
        Notes.class);
  }

  @BeforeEach
  void forget() {
    SEEN.clear();
    gate = new CompletableFuture<>();
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  /** The events that have left so far: one that is fired outside a child follows them. */
  private static List<String> sent() {
    application.get(Notes.class).fire(END);
    await().atMost(SOON).pollInterval(Duration.ofMillis(2)).until(() -> SEEN.remove(END));
    return List.copyOf(SEEN);
  }

  private static void awaitSeen(String... texts) {
    await()
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(2))
        .untilAsserted(() -> assertThat(SEEN).containsExactly(texts));
  }

  private static Sender sender(String kind, String name) {
    Class<? extends Sender> type = Map.of(
            "durable", Durable.class, "handoff", HandedOff.class, "stateless", Stateless.class)
        .get(kind);
    return application.supervisor().child(type, kind + "-" + name).proxy();
  }

  @ParameterizedTest
  @CsvSource({
    "returns,1",
    "reads,1",
    "concurrent,1",
    "throughOtherBean,1",
    "checked,1",
    "crashes,0",
    "atomicFails,0",
    "atomicReadFails,0",
    "otherBeanThenAtomicFails,0",
    "otherThreadThenAtomicFails,0",
    "commits,1",
    "rollsBack,0",
    "retries,1"
  })
  void an_event_leaves_exactly_if_its_call_commits(String method, int events) {
    for (String kind : List.of("durable", "handoff", "stateless")) {
      SEEN.clear();
      Sender sender = sender(kind, method);

      Throwable thrown = catchThrowable(() -> Sender.class.getMethod(method).invoke(sender));
      sender.fire("next");

      await().atMost(SOON).pollInterval(Duration.ofMillis(2)).until(() -> SEEN.contains("next"));
      assertThat(SEEN)
          .as("%s, after %s", kind, thrown)
          .isEqualTo(events == 0 ? List.of("next") : List.of("note", "next"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"durable", "handoff", "stateless"})
  void the_events_of_an_asynchronous_method_wait_for_its_stage(String kind) {
    CountDownLatch fired = Sender.newLatch();
    CompletableFuture<?> call = sender(kind, "stage").later().toCompletableFuture();
    await().atMost(SOON).until(() -> fired.getCount() == 0);
    assertThat(sent()).isEmpty();

    gate.complete("");

    assertThat(call).succeedsWithin(SOON);
    awaitSeen("method", "stage");
  }

  @ParameterizedTest
  @ValueSource(strings = {"durable", "handoff", "stateless"})
  void a_failed_stage_of_an_atomic_method_discards_the_events_of_all_threads(String kind) {
    CountDownLatch fired = Sender.newLatch();
    Sender sender = sender(kind, "failed-stage");
    CompletableFuture<?> call = sender.laterAtomic().toCompletableFuture();
    await().atMost(SOON).until(() -> fired.getCount() == 0);

    gate.completeExceptionally(new IOException("failed"));
    assertThat(call).failsWithin(SOON);
    sender.fire("next");

    awaitSeen("next");
  }

  @ParameterizedTest
  @ValueSource(strings = {"durable", "handoff", "stateless"})
  void tasks_and_reminders_commit_their_events_like_calls(String kind) {
    Sender sender = sender(kind, "timers");

    sender.schedule();
    awaitSeen("task");
    sender.remind();

    awaitSeen("task", "reminder 2");
  }

  @Test
  void an_event_that_cannot_be_serialized_is_refused_when_it_is_fired() {
    Sender sender = sender("durable", "refused");

    assertThatThrownBy(sender::unserializable)
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("SUPV0033");
    assertThat(sent()).isEmpty();
  }

  @Test
  void pipelined_calls_release_their_events_in_order() {
    var child = application.supervisor().child(Streaming.class, "streaming");
    String[] texts = IntStream.range(0, 300).mapToObj(String::valueOf).toArray(String[]::new);

    List.of(texts).forEach(text -> child.cast(streaming -> streaming.fire(text)));

    awaitSeen(texts);
  }

  @Test
  void callbacks_and_the_work_loop_fire_without_a_call() {
    Supervisor supervisor = application.supervisor();

    supervisor.child(Announcing.class, "announcing").run(Announcing::touch);
    awaitSeen("created", "loop");
    supervisor.terminateChild("announcing");

    awaitSeen("created", "loop", "destroyed");
  }

  @ApplicationScoped
  static class Notes {

    @Inject
    @ClusterWide
    Event<Note> notes;

    void fire(String text) {
      notes.fire(new Note(text));
    }

    void observe(@Observes @ClusterWide Note note) {
      SEEN.add(note.text());
    }
  }

  public record Reminder() {}

  public abstract static class Sender {

    private static volatile CountDownLatch fired = new CountDownLatch(1);

    @Inject
    @ClusterWide
    Event<Object> events;

    @Inject
    Notes other;

    @Inject
    ChildContext self;

    UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();

    private transient int attempts;

    static CountDownLatch newLatch() {
      fired = new CountDownLatch(1);
      return fired;
    }

    public void fire(String text) {
      events.fire(new Note(text));
    }

    private void note() {
      events.select(Note.class).fire(new Note("note"));
    }

    public void returns() {
      note();
    }

    @ReadOnly
    public void reads() {
      note();
    }

    @Concurrent
    @ReadOnly
    public void concurrent() {
      note();
    }

    public void throughOtherBean() {
      other.fire("note");
    }

    public void checked() throws IOException {
      note();
      throw new IOException("the changes remain");
    }

    public void crashes() {
      note();
      throw new IllegalStateException("crash");
    }

    @Atomic
    public void atomicFails() throws IOException {
      note();
      throw new IOException("undone");
    }

    @Atomic
    @ReadOnly
    public void atomicReadFails() throws IOException {
      note();
      throw new IOException("undone");
    }

    @Atomic
    public void otherBeanThenAtomicFails() throws IOException {
      other.fire("note");
      throw new IOException("undone");
    }

    @Atomic
    public void otherThreadThenAtomicFails() throws InterruptedException, IOException {
      Thread thread = new Thread(this::note);
      thread.start();
      thread.join();
      throw new IOException("undone");
    }

    @Transactional
    public void commits() {
      note();
    }

    @Transactional(rollbackOn = IOException.class)
    public void rollsBack() throws IOException {
      note();
      throw new IOException("undone");
    }

    public void retries() throws Exception {
      transaction.begin();
      events.fire(new Note("first attempt"));
      transaction.rollback();
      transaction.begin();
      note();
      transaction.commit();
    }

    public void unserializable() {
      events.fire(new Thread());
    }

    public CompletionStage<String> later() {
      return stage();
    }

    @Atomic
    public CompletionStage<String> laterAtomic() {
      return stage();
    }

    private CompletionStage<String> stage() {
      events.fire(new Note("method"));
      CompletionStage<String> stage =
          gate.whenComplete((done, failed) -> events.fire(new Note("stage")));
      fired.countDown();
      return stage;
    }

    public void schedule() {
      self.schedule(Duration.ZERO, () -> events.fire(new Note("task")));
    }

    public void remind() {
      self.remind("once", Duration.ZERO, new Reminder());
    }

    @Receive
    public void on(Reminder reminder) throws IOException {
      events.fire(new Note("reminder " + ++attempts));
      if (attempts == 1) {
        throw new IOException("repeated");
      }
    }
  }

  @Supervised(onDemand = true, names = "durable-.*", durability = Durability.EACH_CALL)
  public static class Durable extends Sender {
    @Keep
    int unused;
  }

  @Supervised(onDemand = true, names = "handoff-.*")
  public static class HandedOff extends Sender {
    @Keep
    int unused;
  }

  @Supervised(onDemand = true, names = "stateless-.*")
  public static class Stateless extends Sender {}

  @Pipelined
  @Supervised(onDemand = true, names = "streaming", durability = Durability.EACH_CALL)
  public static class Streaming {

    @Inject
    @ClusterWide
    Event<Note> notes;

    @Keep
    String last = "";

    public void fire(String text) {
      last = text;
      notes.fire(new Note(text));
    }
  }

  @Supervised(onDemand = true, names = "announcing")
  public static class Announcing {

    @Inject
    @ClusterWide
    Event<Note> notes;

    @Keep
    int unused;

    @PostConstruct
    void created() {
      notes.fire(new Note("created"));
    }

    @Run
    void loop() throws InterruptedException {
      notes.fire(new Note("loop"));
      new CountDownLatch(1).await();
    }

    public void touch() {}

    @PreDestroy
    void destroyed() {
      notes.fire(new Note("destroyed"));
    }
  }
}
