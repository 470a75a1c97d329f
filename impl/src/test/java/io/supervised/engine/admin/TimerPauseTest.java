package io.supervised.engine.admin;

import static io.supervised.engine.admin.ShopCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.Cron;
import io.supervised.Durability;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TickSchedule;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.probe.NodeProbe;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** An operator pauses and resumes scheduled methods with the command line. */
@Tag("nodes")
class TimerPauseTest {

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration EXPIRY = Duration.ofDays(3);

  private final TestNodes nodes = new TestNodes("job-pause-test");
  private final AdminOptions admin =
      new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(ShopCluster.TOKEN), false);

  /** The number of starts and runs, by child and method. */
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();

  private final Script script = new Script();
  private volatile Instant now = Instant.now().truncatedTo(ChronoUnit.DAYS).plusSeconds(1);

  static class Script {
    volatile CompletableFuture<Void> endOfPoll = CompletableFuture.completedFuture(null);
    volatile boolean pollFails;
  }

  /** {@code beat} is never paused, and so shows that the others would have been due. */
  static class Poller {
    private final Script script;
    private final Consumer<String> count;

    Poller(Script script, Consumer<String> count) {
      this.script = script;
      this.count = count;
    }

    @Every("10ms")
    void poll() {
      count.accept("poll");
      script.endOfPoll.join();
      if (script.pollFails) {
        throw new IllegalStateException("made up");
      }
    }

    void sweep() {
      count.accept("sweep");
    }

    @Every("10ms")
    void beat() {
      count.accept("beat");
    }
  }

  static class Report {
    private final Consumer<String> count;

    @Keep
    boolean opened;

    Report(Consumer<String> count) {
      this.count = count;
    }

    void open() {
      opened = true;
    }

    void send() {
      count.accept("send");
    }
  }

  @AfterEach
  void stop() {
    script.endOfPoll.complete(null);
    nodes.close();
  }

  @Test
  @Tag("gate")
  void a_pause_survives_a_restart_a_move_and_a_killed_node() {
    ClusterSupervisor north = start("north");
    ClusterSupervisor south = start("south");
    ClusterSupervisor west = start("west");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(north, south, west)));
    north.startChild(ChildSpec.of(Poller.class).named("inbox").build());
    north.move("inbox", "south");
    awaitRuns("inbox poll", "inbox sweep");

    pauseBoth(north, "inbox");
    Map<String, Integer> paused = runsOf("inbox");
    String listed = pauses(north);

    north.restartChild("inbox");
    assertNoRun("inbox", paused);
    north.move("inbox", "west");
    assertNoRun("inbox", paused);
    FaultInjection.crash(west);
    await().atMost(SOON).until(() -> north.nodes().size() == 2);
    assertNoRun("inbox", paused);
    await().atMost(SOON).untilAsserted(() -> assertThat(pauses(south)).isEqualTo(listed));

    assertThat(command(south, "resume-job", "inbox", "poll")).contains("\"done\":true");
    awaitRuns("inbox poll");
    assertThat(count("inbox sweep")).isEqualTo(paused.get("sweep"));
    assertThat(command(north, "resume-job", "inbox", "sweep")).doesNotContain("pausedSince");
    awaitRuns("inbox sweep");
    assertThat(command(north, "explain", "inbox")).doesNotContain("pausedSince");
  }

  @Test
  void a_pause_survives_a_crash_of_the_only_node_and_is_part_of_a_backup(@TempDir Path folder) {
    SupervisedBean declared = poller(true, false);
    String backup = folder.resolve("cluster.backup").toString();
    ClusterSupervisor first = nodes.start(withStore(folder.resolve("store")), declared);
    awaitRuns("poller poll");
    pauseBoth(first, "poller");
    Map<String, Integer> paused = runsOf("poller");
    FaultInjection.crash(first);

    LogCapture log = new LogCapture();
    ClusterSupervisor second = nodes.start(withStore(folder.resolve("store")), declared);
    assertNoRun("poller", paused);
    log.close();
    assertThat(log.with("SUPV08800")).hasSize(2);
    assertThat(command(second, "backup", backup)).doesNotContain("exit");
    assertThat(command(second, "resume-job", "poller", "poll")).contains("\"done\":true");
    FaultInjection.crash(second);

    ClusterSupervisor third = nodes.start(withStore(folder.resolve("store")), declared);
    awaitRuns("poller poll");
    assertThat(command(third, "restore", backup, "--replace")).doesNotContain("exit");
    assertNoRun("poller", runsOf("poller"));
    assertThat(count("poller sweep")).isEqualTo(paused.get("sweep"));
  }

  @Test
  void the_pause_of_a_per_node_child_survives_a_restart_of_its_node() {
    SupervisedBean perNode = poller(true, true);
    ClusterSupervisor north = nodes.start(admin, "north", perNode);
    ClusterSupervisor south = nodes.start(admin, "south", perNode);
    awaitRuns("poller@south poll");
    pauseBoth(north, "poller@south");
    Map<String, Integer> paused = runsOf("poller@south");

    south.close();
    nodes.start(admin, "south", perNode);

    assertNoRun("poller@south", paused);
    awaitRuns("poller@north poll");
  }

  @Test
  void a_run_in_progress_finishes_and_an_operator_can_still_run_the_job() {
    ClusterSupervisor node = start("north");
    script.endOfPoll = new CompletableFuture<>();
    node.startChild(ChildSpec.of(Poller.class).named("inbox").build());
    await().atMost(SOON).until(() -> count("inbox poll") == 1);

    assertThat(command(node, "pause-job", "inbox", "poll")).contains("\"running\":true");
    script.endOfPoll.complete(null);

    awaitRuns("inbox beat");
    assertThat(count("inbox poll")).isOne();
    assertThat(command(node, "jobs", "--limit=1"))
        .containsPattern("\"poll\".*\"nextRun\":\"\",\"pausedSince\":\"\\d.*\"succeeded\"");
    assertThat(command(node, "run", "inbox", "poll")).contains("succeeded");
    awaitRuns("inbox beat");
    assertThat(count("inbox poll")).isEqualTo(2);
  }

  @Test
  void the_job_that_has_crashed_a_child_is_paused_while_the_child_is_given_up() {
    ClusterSupervisor node = nodes.start(
        admin,
        "north",
        BeanBuilder.from(poller(false, false))
            .withPolicy(TestNodes.THREE_RESTARTS)
            .build());
    script.pollFails = true;
    node.startChild(ChildSpec.of(Poller.class).named("inbox").build());
    await().atMost(SOON).until(() -> command(node, "events").contains("given up"));
    int runs = count("inbox poll");

    assertThat(command(node, "pause-job", "inbox", "poll")).contains("pausedSince");
    assertThat(command(node, "explain", "inbox"))
        .contains("pausedSince", ChildState.GIVEN_UP.name());

    node.restartChild("inbox");
    awaitRuns("inbox beat");
    assertThat(count("inbox poll")).isEqualTo(runs);
    assertThat(command(node, "events")).containsOnlyOnce("given up");
  }

  @Test
  void a_paused_cron_wakes_no_entity_and_its_ticks_are_not_caught_up() {
    ClusterSupervisor node = startWithPassivatedReports();
    String answer = command(node, "pause-job", "report/paused", "send");
    assertThat(answer).contains("\"pausedSince\":\"" + now);

    passDays(node, 2);
    assertThat(command(node, "pause-job", "report/paused", "send")).isEqualTo(answer);
    assertThat(count("report/paused start")).isOne();

    assertThat(command(node, "resume-job", "report/paused", "send")).contains("\"done\":true");
    assertThat(command(node, "resume-job", "report/paused", "send")).contains("\"done\":true");
    awaitPassivation(node);
    assertThat(count("report/paused send")).isZero();
    passDays(node, 1);
    assertThat(count("report/paused send")).isOne();
  }

  @Test
  void a_child_that_only_the_database_has_is_paused_and_keeps_its_state() throws SQLException {
    try (TestDatabase database = new TestDatabase();
        ShopCluster shop = new ShopCluster("job-pause-archive-test")) {
      ClusterSupervisor first = shop.start("north", database.source(), Duration.ofSeconds(3));
      ShopCluster.passivatedCart(first, "cart-1", 7);
      ArchiveProbe.archiveAll(List.of(first));

      assertThat(command(first, "pause-job", "cart-1", "remind")).contains("pausedSince");
      assertThat(first.isPassivated("cart-1")).isTrue();
      ArchiveProbe.archiveAll(List.of(first));
      first.close();

      ClusterSupervisor second = shop.start("north", database.source(), Duration.ofSeconds(3));
      await()
          .atMost(SOON)
          .until(() -> command(second, "jobs", "--name=cart").contains("pausedSince"));
      assertThat(command(second, "resume-job", "cart-1", "remind")).contains("\"done\":true");
      assertThat(second.child(ShopCluster.Cart.class, "cart-1").proxy().pay(0)).isEqualTo(7);
      assertThat(command(second, "explain", "cart-1"))
          .contains("remind")
          .doesNotContain("pausedSince");
    }
  }

  @Test
  void an_entity_that_its_cron_keeps_in_use_does_not_expire_because_of_a_pause() {
    ClusterSupervisor node = startWithPassivatedReports();
    assertThat(command(node, "pause-job", "report/paused", "send")).contains("pausedSince");

    passDays(node, 2 * EXPIRY.toDays() + 2);
    assertThat(node.exists("report/paused")).isTrue();
    assertThat(count("report/paused send")).isZero();

    assertThat(command(node, "resume-job", "report/paused", "send")).contains("\"done\":true");
    awaitPassivation(node);
    passDays(node, 2);
    assertThat(count("report/paused send")).isEqualTo(2);
  }

  @Test
  void an_invalid_request_pauses_nothing_and_a_pause_ends_with_its_child() {
    ClusterSupervisor node = start("north");
    node.startChild(ChildSpec.of(Poller.class).named("inbox").build());

    assertThat(command(node, "pause-job", "outbox", "poll"))
        .contains("SUPV02200")
        .endsWith("exit 1");
    assertThat(command(node, "resume-job", "inbox", "pol"))
        .contains("SUPV02205")
        .endsWith("exit 1");
    assertThat(command(node, "pause-job", "inbox", "poll", "--token=")).endsWith("exit 1");
    assertThat(command(node, "jobs")).contains("poll").doesNotContain("pausedSince");

    pauseBoth(node, "inbox");
    node.terminateChild("inbox");
    node.startChild(ChildSpec.of(Poller.class).named("inbox").build());
    awaitRuns("inbox poll", "inbox sweep");
  }

  // ---- pollers, in real time

  private ClusterSupervisor start(String name) {
    return nodes.start(admin, name, poller(false, false));
  }

  private Configuration withStore(Path directory) {
    ClusterOptions options = nodes.options();
    Store store = Store.in(directory, options.name(), options.segments(), false, Clock.systemUTC());
    return nodes.configuration().in(options.with(store)).with(admin).named("north");
  }

  private SupervisedBean poller(boolean declared, boolean everyNode) {
    return BeanBuilder.from(new SupervisedBean(
            "poller",
            Poller.class,
            1,
            everyNode,
            declared,
            counting(count -> new Poller(script, count))))
        .withCrons(cron(Poller.class, "sweep", Duration.ofMillis(20)))
        .build();
  }

  private void pauseBoth(ClusterSupervisor node, String child) {
    for (String method : List.of("poll", "sweep")) {
      assertThat(command(node, "pause-job", child, method))
          .contains("\"done\":true", "pausedSince");
    }
    awaitRuns(child + " beat"); // behind a run that had begun
  }

  private static String pauses(ClusterSupervisor node) {
    List<String> times = Pattern.compile("\"pausedSince\":\"[^\"]+")
        .matcher(command(node, "jobs"))
        .results()
        .map(found -> found.group())
        .toList();
    assertThat(times).hasSize(2);
    return times.toString();
  }

  private Map<String, Integer> runsOf(String child) {
    return Map.of("poll", count(child + " poll"), "sweep", count(child + " sweep"));
  }

  private void assertNoRun(String child, Map<String, Integer> before) {
    awaitRuns(child + " beat");
    assertThat(runsOf(child)).isEqualTo(before);
  }

  private void awaitRuns(String... jobs) {
    for (String job : jobs) {
      int before = count(job);
      await(job).atMost(SOON).until(() -> count(job) > before + 10);
    }
  }

  // ---- daily reports, in simulated time

  private ClusterSupervisor startWithPassivatedReports() {
    EntityType type = new EntityType("report");
    OnDemand onDemand = new OnDemand(
        type.names(),
        Optional.of(Duration.ofSeconds(1)),
        true,
        Integer.MAX_VALUE,
        Optional.of(type),
        Optional.of(EXPIRY));
    SupervisedBean report = BeanBuilder.from(
            new SupervisedBean("report", Report.class, 1, false, false, counting(Report::new)))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(onDemand))
        .withState(StateRules.of(Report.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
            .orElseThrow())
        .withCrons(cron(Report.class, "send", DAY))
        .build();
    ClusterSupervisor node = new ClusterSupervisor(
        nodes.configuration().with(admin).named("north"),
        List.of(report),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        getClass().getClassLoader());
    nodes.register(node);
    DeliveryControl.useClocks(node, () -> now, () -> now);
    node.start();
    node.entities(Report.class).get("paused").open();
    node.entities(Report.class).get("other").open();
    awaitPassivation(node);
    return node;
  }

  /** The other report is never paused, and so shows that the tick of a day is over. */
  private void passDays(ClusterSupervisor node, long days) {
    for (int day = 0; day < days; day++) {
      int sent = count("report/other send");
      advance(node, DAY);
      await().atMost(SOON).until(() -> count("report/other send") > sent);
      awaitPassivation(node);
    }
  }

  private void awaitPassivation(ClusterSupervisor node) {
    NodeProbe probe = DeliveryControl.probe(node).orElseThrow();
    await().atMost(SOON).until(() -> {
      if (probe.waits().values().stream().noneMatch(wait -> wait.isZero() || wait.isNegative())) {
        advance(node, Duration.ofSeconds(1));
      }
      return node.isPassivated("report/paused") && node.isPassivated("report/other");
    });
  }

  private synchronized void advance(ClusterSupervisor node, Duration time) {
    now = now.plus(time);
    NodeProbe probe = DeliveryControl.probe(node).orElseThrow();
    probe.clockChanged();
    probe.timerClockChanged();
  }

  // ---- both

  private int count(String job) {
    return counts.getOrDefault(job, 0);
  }

  private InstanceFactory counting(Function<Consumer<String>, Object> constructor) {
    return self -> {
      Consumer<String> count = method -> counts.merge(self.name() + " " + method, 1, Integer::sum);
      count.accept("start");
      return InstanceFactory.of(() -> constructor.apply(count)).create(self);
    };
  }

  private static List<CronMethod> cron(Class<?> bean, String name, Duration period) {
    Method method = ReflectionSupport.findMethod(bean, name).orElseThrow();
    method.setAccessible(true);
    long millis = period.toMillis();
    TickSchedule multiples =
        after -> Optional.of(Instant.ofEpochMilli((after.toEpochMilli() / millis + 1) * millis));
    return List.of(new CronMethod(method, multiples, Cron.Missed.RUN_ONCE, period.toString()));
  }
}
