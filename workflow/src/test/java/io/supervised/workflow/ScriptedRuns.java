package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Entities;
import io.supervised.junit.TestCluster;
import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** The fixture of the tests that script one run at a time. */
@Tag("nodes")
@Isolated // the tests share static fields and ports
abstract class ScriptedRuns {

  static final Duration PATIENCE = TimeFactor.minutes(1);
  static final Duration DAY = Duration.ofDays(1);
  static final Signal<String> GO = new Signal<>("go", String.class);

  final List<String> effects = new CopyOnWriteArrayList<>();
  TestCluster cluster;
  Workflows workflows;
  Entities<Stock> stocks;
  String id;
  WorkflowRun<String, Object> run;

  @BeforeEach
  void lookUp(TestCluster started) {
    cluster = started;
    workflows = cluster.node(0).get(Workflows.class);
    stocks = cluster.node(0).supervisor().entities(Stock.class);
  }

  /** A script refers to its test, and so would keep the stopped nodes on the heap. */
  @AfterAll
  static void forgetScripts() {
    Scripted.SCRIPTS.clear();
  }

  /** Starts a new run, and lets it go as far as it can. */
  void play(Consumer<Steps> script) {
    start(script);
    cluster.awaitDeliveries();
  }

  void start(Consumer<Steps> script) {
    effects.clear();
    id = UUID.randomUUID().toString();
    deploy(script);
    run = workflows.of(Scripted.class, id);
    assertThat(run.start(null)).isTrue();
  }

  void deploy(Consumer<Steps> script) {
    Scripted.SCRIPTS.put(id, steps -> {
      script.accept(steps);
      return null;
    });
  }

  void effect(Steps steps, String... names) {
    for (String name : names) {
      steps.run(name, key -> effects.add(name));
    }
  }

  History history() {
    cluster.awaitDeliveries();
    return run.history().orElseThrow();
  }

  void assertEnded(WorkflowStatus status, String... expectedEffects) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(PATIENCE)
        .until(() -> history().status() != WorkflowStatus.RUNNING);
    assertThat(history().status()).as("%s", history()).isEqualTo(status);
    assertThat(effects).containsExactly(expectedEffects);
  }

  void assertStuck(String... reason) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(PATIENCE)
        .until(() -> history().status() != WorkflowStatus.RUNNING);
    assertThat(history().status()).as("%s", history()).isEqualTo(WorkflowStatus.STUCK);
    assertThat(history().failure().orElseThrow()).contains(reason);
  }

  static <R> R resultOf(WorkflowRun<?, R> run) {
    return run.result(PATIENCE).toCompletableFuture().join();
  }

  static void awaitOperation(WorkflowRun<?, ?> run, String name) {
    await().atMost(PATIENCE).until(() -> hasReached(run, name));
  }

  static boolean hasReached(WorkflowRun<?, ?> run, String name) {
    return run.history().orElseThrow().operations().stream()
        .anyMatch(entry -> entry.name().equals(name));
  }
}
