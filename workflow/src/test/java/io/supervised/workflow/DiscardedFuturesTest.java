package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.AcceptUnsafe;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The steps that would count as done although their future can fail, and the right ones that resemble them. */
@SuppressWarnings({"FutureReturnValueIgnored", "CheckReturnValue"}) // the mistake
class DiscardedFuturesTest {

  private static final List<String> RECEIVERS = List.of("ada", "bob");

  private transient int sent;
  private transient Future<String> last;

  /** Reports the failures of its messages when it is flushed. */
  private final class Producer {
    Future<String> add(String key) {
      return send(key);
    }

    void flush() {}
  }

  private CompletableFuture<String> send(String key) {
    sent++;
    return CompletableFuture.completedFuture(key);
  }

  private void notifyAll(String key) {
    RECEIVERS.forEach(to -> send(key + to));
  }

  private Journal play(Consumer<Steps> code) {
    sent = 0;
    SimulatedRun run = new SimulatedRun((steps, input) -> {
      code.accept(steps);
      return null;
    });
    while (run.stored().status() == WorkflowStatus.RUNNING) {
      run.fireReminder(false);
    }
    return run.stored();
  }

  private void assertRefused(Consumer<Steps> code) {
    assertRefused("send()", code);
  }

  private void assertRefused(String called, Consumer<Steps> code) {
    assertThat(play(code).blockage)
        .asString()
        .contains("SUPV08725", called, "DiscardedFuturesTest.java:");
    assertThat(sent).isZero();
  }

  private void assertRuns(Consumer<Steps> code) {
    assertThat(play(code).blockage).isNull();
    assertThat(sent).isPositive();
  }

  @Test
  void a_future_is_found_in_any_statement() {
    assertRefused(steps -> steps.run("last", key -> send(key)));
    assertRefused(steps -> steps.run("reference", Retry.NEVER, this::send));
    assertRefused(steps -> steps.run("loop", key -> {
      for (String to : RECEIVERS) {
        send(to);
      }
    }));
    assertRefused(steps -> steps.run("try", key -> {
      try {
        send(key);
      } catch (IllegalArgumentException invalid) {
        throw new WorkflowFailure("invalid");
      }
    }));
    assertRefused(steps -> steps.call("beside another", key -> {
      send("first").exceptionally(Throwable::getMessage);
      return send("second").join();
    }));
    assertRefused(steps -> steps.run("variable", key -> {
      var _ = send(key);
    }));
  }

  @Test
  void a_future_is_found_in_lambdas_helpers_and_classes() {
    assertRefused(steps -> steps.run("reference", key -> RECEIVERS.forEach(this::send)));
    assertRefused(steps -> steps.run("helper", key -> notifyAll(key)));
    assertRefused(steps -> steps.run("class", new Steps.VoidStep() {
      @Override
      public void run(String key) {
        send(key);
      }
    }));
  }

  @Test
  void the_futures_of_a_stream_are_found_if_nothing_reads_them() {
    assertRefused(
        "map()",
        steps -> steps.run("list", key -> {
          var _ = RECEIVERS.stream().map(this::send).toList();
        }));
    assertRefused(
        "map()",
        steps -> steps.call(
            "size",
            key -> RECEIVERS.stream()
                .map(to -> send(key + to))
                .collect(Collectors.toList())
                .size()));
  }

  @Test
  void the_futures_of_a_stream_may_be_awaited_in_any_way() {
    assertRuns(steps -> steps.call("list", key -> {
      List<CompletableFuture<String>> all = RECEIVERS.stream().map(this::send).toList();
      all.forEach(CompletableFuture::join);
      return all.size();
    }));
    assertRuns(steps -> steps.run(
        "array",
        key -> CompletableFuture.allOf(
                RECEIVERS.stream().map(this::send).toArray(CompletableFuture[]::new))
            .join()));
    assertRuns(steps -> steps.run("collector", key -> {
      var _ = RECEIVERS.stream()
          .map(this::send)
          .collect(Collectors.mapping(CompletableFuture::join, Collectors.toList()));
    }));
    assertRuns(steps -> steps.run("flush", key -> {
      Producer producer = new Producer();
      var _ = RECEIVERS.stream().map(to -> producer.add(key + to)).toList();
      producer.flush();
    }));
  }

  @Test
  void a_future_may_be_joined_stored_or_chained_and_then_awaited() {
    assertRuns(
        steps -> steps.run("joined", key -> send(key).thenApply(String::length).join()));
    assertRuns(steps -> steps.run("field", key -> last = send(key)));
    assertRuns(steps -> steps.run("logged", key -> {
      CompletableFuture<String> answer = send(key);
      answer.whenComplete((value, failure) -> {});
      answer.orTimeout(1, TimeUnit.MINUTES);
      answer.get();
    }));
    assertRuns(steps -> steps.run("collected", key -> {
      List<CompletableFuture<String>> all = new ArrayList<>();
      RECEIVERS.forEach(to -> all.add(send(to)));
      RECEIVERS.stream().map(this::send).forEach(all::add);
      CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).join();
    }));
    assertThat(last).isDone();
  }

  @Test
  void a_step_may_wait_by_other_means() {
    assertRuns(steps -> steps.run("latch", key -> {
      CountDownLatch done = new CountDownLatch(1);
      send(key).whenComplete((value, failure) -> done.countDown());
      done.await();
    }));
    assertRuns(steps -> steps.run("service", key -> {
      CompletionService<String> tasks = new ExecutorCompletionService<>(Runnable::run);
      tasks.submit(() -> send(key).join());
      tasks.take().get();
    }));
    assertRuns(steps -> steps.run("flush", key -> {
      Producer producer = new Producer();
      producer.add(key);
      producer.flush();
    }));
  }

  @Test
  @AcceptUnsafe("SUPV08725")
  void its_method_can_accept_a_discarded_future() {
    assertRuns(steps -> steps.run("statistics", key -> send(key)));
  }

  public static class Unreadable implements Consumer<Steps> {
    @Override
    public void accept(Steps steps) {
      steps.run("work", key -> {});
    }
  }

  public static class Accepted implements Consumer<Steps> {
    @Override
    @AcceptUnsafe("SUPV08736")
    public void accept(Steps steps) {
      steps.run("work", key -> {});
    }
  }

  /** Defines one class again, and has no resources. */
  private static final class Hiding extends ClassLoader {
    Hiding() {
      super(DiscardedFuturesTest.class.getClassLoader());
    }

    @SuppressWarnings("unchecked")
    Consumer<Steps> create(Class<?> type) throws IOException, ReflectiveOperationException {
      try (InputStream in =
          type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
        byte[] file = in.readAllBytes();
        return (Consumer<Steps>)
            defineClass(type.getName(), file, 0, file.length).getConstructor().newInstance();
      }
    }

    @Override
    public InputStream getResourceAsStream(String name) {
      return null;
    }
  }

  @Test
  void a_step_whose_class_file_is_unreadable_runs_only_if_that_is_accepted() throws Exception {
    assertThat(play(new Hiding().create(Unreadable.class)).blockage)
        .asString()
        .contains("SUPV08736", "Unreadable");
    assertThat(play(new Hiding().create(Accepted.class)).status())
        .isEqualTo(WorkflowStatus.COMPLETED);
  }
}
