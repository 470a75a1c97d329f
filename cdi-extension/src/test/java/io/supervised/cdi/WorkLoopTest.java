package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.AcceptUnsafe;
import io.supervised.AfterRestore;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.DeliveryPolicy;
import io.supervised.Durability;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Restart;
import io.supervised.Run;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.Undeliverable;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("proves:background-work")
@Tag("slow")
@Tag("gate")
class WorkLoopTest {

  private static final String DISCARDED = "SUPV08865";
  private static final Map<String, List<Object>> EVENTS = new ConcurrentHashMap<>();
  private static Application application;
  private static Supervisor supervisor;

  private static List<Object> eventsOf(String child) {
    return EVENTS.computeIfAbsent(child, first -> new CopyOnWriteArrayList<>());
  }

  /** Fails at the fourth row in its first instance. */
  abstract static class Copier {
    @Inject
    ChildContext self;

    @Keep
    private int position;

    abstract void rowCopied();

    @Run
    @AcceptUnsafe("SUPV08642")
    void copy() {
      List<Object> events = eventsOf(self.name());
      events.add(position);
      while (position < 6) {
        position++;
        if (position == 4 && events.size() == 1) {
          throw new IllegalStateException("deadlock");
        }
        rowCopied();
      }
    }

    @PreDestroy
    void close() {
      eventsOf(self.name()).add(self.stopReason().orElseThrow().name());
    }
  }

  @Supervised(autoStart = false, restart = Restart.TRANSIENT)
  static class Saving extends Copier {
    @Override
    void rowCopied() {
      self.checkpoint();
    }
  }

  @Supervised(autoStart = false, restart = Restart.TRANSIENT, durability = Durability.EACH_CALL)
  static class Replicating extends Saving {}

  @Supervised(autoStart = false, restart = Restart.TRANSIENT)
  static class Forgetful extends Copier {
    @Override
    void rowCopied() {}
  }

  @Supervised(autoStart = false)
  static class Consumer {
    static final BlockingQueue<String> ITEMS = new LinkedBlockingQueue<>();
    static final Semaphore IN_CALL = new Semaphore(0);
    static final Semaphore END_CALL = new Semaphore(0);

    @Inject
    ChildContext self;

    @Keep
    private int consumed;

    @Keep
    private boolean halfChanged;

    @Run(graceful = true)
    void consume() throws InterruptedException {
      while (self.isActive()) {
        String item = ITEMS.poll(5, TimeUnit.MILLISECONDS);
        if (item != null) {
          eventsOf(self.name()).add("taken");
          await().atMost(SOON).until(() -> !item.equals("slow") || !self.isActive());
          consumed++;
          self.checkpoint();
          eventsOf(self.name()).add("saved");
        }
      }
    }

    void changeInPart() throws InterruptedException {
      halfChanged = true;
      IN_CALL.release();
      END_CALL.acquire();
      throw new IllegalStateException("half done");
    }

    void checkpointInCall() {
      self.checkpoint();
    }

    @ReadOnly
    String state() {
      return consumed + " " + halfChanged;
    }
  }

  @Supervised(autoStart = false, shutdownTimeout = "100ms")
  static class Listener {
    static final int PORT = TestPorts.draw();

    @Inject
    ChildContext self;

    private ServerSocket socket;

    @PostConstruct
    void open() {
      try {
        socket = new ServerSocket(PORT, 1, InetAddress.getLoopbackAddress());
      } catch (IOException inUse) {
        throw new UncheckedIOException(inUse);
      }
    }

    @Run
    void serve() throws IOException {
      eventsOf(self.name()).add("listening");
      socket.accept().close();
    }

    int parse(String text) {
      return Integer.parseInt(text);
    }

    @PreDestroy
    void close() {
      eventsOf(self.name()).add("closed");
      try {
        socket.close();
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  record Purge() {}

  /** Its loop crashes each instance at once, as during an outage of its broker. */
  @Supervised(autoStart = false)
  static class Disconnected {
    @Inject
    ChildContext self;

    @Keep
    private int purges;

    @Keep
    private boolean reminded;

    @AfterRestore
    void report() {
      eventsOf(self.name()).add(purges > 1 && reminded);
    }

    @Run
    void consume() {
      throw new IllegalStateException("the broker is down");
    }

    @Every("10ms")
    void purge() throws InterruptedException {
      var _ = new CountDownLatch(1).await(30, TimeUnit.MILLISECONDS); // outlasts the loop
      if (purges++ == 0) {
        self.remind("purge", Duration.ZERO, new Purge());
      }
    }

    @Receive
    void on(Purge purge) throws InterruptedException {
      reminded = !new CountDownLatch(1).await(30, TimeUnit.MILLISECONDS);
    }
  }

  @Supervised(autoStart = false)
  static class Prompt {
    @Inject
    ChildContext self;

    @Every(value = "1h", initialDelay = "${prompt.delay:0s}")
    void first() {
      eventsOf(self.name()).add("first");
    }

    @Every("1h")
    void later() {
      eventsOf(self.name()).add("later");
    }

    void call() {}
  }

  /** Replaces its broken connection by a restart, and reports the failure. */
  @Supervised(autoStart = false)
  @DeliveryPolicy(maxAttempts = 2, backoff = "1ms")
  static class Recycling {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    void remind() {
      self.remind("purge", Duration.ZERO, new Purge());
    }

    @Receive
    void on(Purge purge) throws IOException {
      eventsOf(self.name()).add("attempt");
      supervisor.restartChild(self.name());
      throw new IOException("the connection is broken");
    }

    @Undeliverable
    void givenUp(Purge purge, Throwable cause) {
      eventsOf(self.name()).add("given up");
    }
  }

  /** Its timer makes the loop crash, and then completes. */
  @Supervised(autoStart = false)
  static class Watchdog {
    private final CountDownLatch closed = new CountDownLatch(1);

    @Inject
    ChildContext self;

    @Keep
    private int checks;

    @Run
    void read() throws InterruptedException, IOException {
      closed.await();
      throw new IOException("the connection is closed");
    }

    @Every(value = "1h", initialDelay = "0s")
    void check() {
      checks++;
      eventsOf(self.name()).add("checked");
      closed.countDown();
      await().atMost(SOON).until(() -> !((LiveChild) self).isRunning());
    }

    @ReadOnly
    int checks() {
      return checks;
    }
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of("supervised.restart.backoff-max", "100ms"),
        Saving.class,
        Replicating.class,
        Forgetful.class,
        Consumer.class,
        Listener.class,
        Disconnected.class,
        Prompt.class,
        Recycling.class,
        Watchdog.class);
    supervisor = application.get(Supervisor.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static <T> Child<T> start(Class<T> bean, String name) {
    supervisor.startChild(ChildSpec.of(bean).named(name).build());
    return supervisor.child(bean, name);
  }

  private static void awaitEvents(String child, Object... events) {
    await().atMost(SOON).untilAsserted(() -> assertThat(eventsOf(child)).containsExactly(events));
  }

  @ParameterizedTest
  @ValueSource(classes = {Saving.class, Replicating.class})
  void a_loop_continues_at_its_last_checkpoint(Class<?> bean) {
    try (LogBook log = new LogBook("io.supervised.child")) {
      String name = start(bean, bean.getSimpleName()).name();

      awaitEvents(name, 0, "CRASH", 3, "COMPLETION");
      assertThat(log.lines()).noneMatch(line -> line.contains(DISCARDED) && line.contains(name));
    }
  }

  @Test
  void a_crash_that_discards_the_changes_of_a_loop_names_the_remedy() {
    try (LogBook log = new LogBook("io.supervised.child")) {
      start(Forgetful.class, "forgetful");

      awaitEvents("forgetful", 0, "CRASH", 0, "COMPLETION");
      assertThat(log.lines())
          .filteredOn(line -> line.contains(DISCARDED) && line.contains("forgetful"))
          .hasSize(1);
    }
  }

  @Test
  void a_graceful_loop_saves_its_last_item_while_the_child_stops() {
    Child<Consumer> consumer = start(Consumer.class, "stopping");
    Consumer.ITEMS.add("slow");
    awaitEvents("stopping", "taken");

    supervisor.restartChild("stopping");

    assertThat(eventsOf("stopping")).containsExactly("taken", "saved");
    assertThat(consumer.call(Consumer::state)).isEqualTo("1 false");
    supervisor.terminateChild("stopping");
  }

  @Test
  void a_checkpoint_saves_no_half_of_a_call() throws Exception {
    Child<Consumer> consumer = start(Consumer.class, "racing");
    var call = consumer.runAsync(Consumer::changeInPart).toCompletableFuture();
    Consumer.IN_CALL.acquire();
    Consumer.ITEMS.add("item");
    awaitEvents("racing", "taken");

    Consumer.END_CALL.release();

    assertThatThrownBy(call::join).hasMessageContaining("half done");
    assertThat(consumer.call(Consumer::state)).isEqualTo("0 false");
    assertThat(eventsOf("racing")).containsExactly("taken");
    supervisor.terminateChild("racing");
  }

  @Test
  void a_call_cannot_take_a_checkpoint() {
    Child<Consumer> consumer = start(Consumer.class, "misused");

    assertThatThrownBy(() -> consumer.run(Consumer::checkpointInCall))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("SUPV08867");
    supervisor.terminateChild("misused");
  }

  @Test
  void pre_destroy_ends_a_loop_that_ignores_interrupts() {
    Child<Listener> listener = start(Listener.class, "listener");
    awaitEvents("listener", "listening");

    assertThatThrownBy(() -> listener.call(each -> each.parse("x")))
        .isInstanceOf(NumberFormatException.class);

    awaitEvents("listener", "listening", "closed", "listening");
  }

  @Test
  void a_loop_that_keeps_crashing_starves_no_timer_or_reminder() {
    start(Disconnected.class, "disconnected");

    await().atMost(SOON).until(() -> eventsOf("disconnected").contains(true));
    supervisor.terminateChild("disconnected");
  }

  @Test
  void a_reminder_that_restarts_its_child_and_then_fails_uses_up_its_attempts() {
    start(Recycling.class, "recycling").run(Recycling::remind);

    awaitEvents("recycling", "attempt", "attempt", "given up");
  }

  @Test
  void a_timer_that_completes_after_the_crash_of_the_loop_is_not_repeated() {
    Child<Watchdog> watchdog = start(Watchdog.class, "watchdog");
    await().atMost(SOON).until(() -> !eventsOf("watchdog").isEmpty());

    assertThat(watchdog.call(Watchdog::checks)).isZero();
    supervisor.terminateChild("watchdog");
    assertThat(eventsOf("watchdog")).containsExactly("checked");
  }

  @Test
  void an_initial_delay_applies_to_a_new_child_but_not_to_a_restart() {
    Child<Prompt> prompt = start(Prompt.class, "prompt");
    awaitEvents("prompt", "first");

    supervisor.restartChild("prompt");
    prompt.run(Prompt::call);
    supervisor.terminateChild("prompt");
    assertThat(eventsOf("prompt")).containsExactly("first");

    start(Prompt.class, "prompt");
    awaitEvents("prompt", "first", "first");
  }
}
