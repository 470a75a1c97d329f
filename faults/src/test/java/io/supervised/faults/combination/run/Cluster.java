package io.supervised.faults.combination.run;

import static io.supervised.faults.combination.run.Timing.patiently;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestPorts;
import io.supervised.faults.combination.bank.Account;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.bank.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The nodes of a bank, and the load balancer through which the clients reach them. One thread changes the nodes. */
public final class Cluster implements AutoCloseable {
  public static final int NODES = 3;

  // All clusters of a JVM use the same ports, so they run one after the other.
  static final int PORT = TestPorts.draw();
  static final int ADMIN_PORT = TestPorts.draw();

  private final Plan plan;
  private final History history;
  private final Phases phases;
  private final Witness witness;
  private final Path folder;
  private final Database database;
  private final Map<String, CompletableFuture<Void>> dying = new HashMap<>();
  private final Map<Class<?>, Object> externals = new ConcurrentHashMap<>();
  private final List<Server> servers = new CopyOnWriteArrayList<>();
  private final List<Server> serving = new ArrayList<>(); // guarded by this
  private Class<? extends Account> release = Account.class;

  Cluster(Plan plan, History history, Phases phases, Witness witness, Path parent)
      throws IOException {
    this.plan = plan;
    this.history = history;
    this.phases = phases;
    this.witness = witness;
    this.folder = Files.createTempDirectory(parent, "bank");
    this.database = new Database(plan.store());
  }

  public List<Server> servers() {
    return List.copyOf(servers);
  }

  public Database database() {
    return database;
  }

  /** Applies to the nodes that start from now on. */
  public void deploy(Class<? extends Account> next) {
    release = next;
  }

  Class<? extends Account> release() {
    return release;
  }

  List<Class<?>> beans() {
    return Stream.concat(
            Stream.of(Bank.class, release),
            plan.features().stream().flatMap(feature -> feature.beans().stream()))
        .distinct()
        .toList();
  }

  /** Starts a node under the first name that is free. */
  public Server start() {
    String name = IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> "n" + number)
        .filter(free -> servers.stream().map(Server::name).noneMatch(free::equals))
        .filter(free -> !dying.containsKey(free) || dying.get(free).isDone())
        .findFirst()
        .orElseThrow();
    history.starts(name, release.getSimpleName());
    ProcessState process = new ProcessState();
    Server.Resources resources = new Server.Resources(
        new Bank.Installation(release, plan.work(), witness, process::isDead, externals),
        database.sourceFor(process, plan.delays("database " + name)));
    Server server = new Server(
        name,
        process,
        plan.delays("frames " + name),
        Application.start(
            PORT,
            settings(name),
            List.of(new TransactionExtension(), resources),
            beans().toArray(Class<?>[]::new)));
    servers.add(server);
    patiently("the readiness of " + name)
        .until(() -> server.supervisor().health().ready());
    admit(server);
    return server;
  }

  /** Starts the nodes that are missing, and waits until each has its share. */
  public void replenish() {
    while (servers.size() < NODES) {
      start();
    }
    patiently("a balanced cluster")
        .until(() -> servers.stream()
            .map(Server::supervisor)
            .allMatch(
                node -> node.hasQuorum() && node.nodes().size() == NODES && node.isBalanced()));
  }

  private Map<String, String> settings(String name) {
    Map<String, String> settings = plan.settings();
    settings.put("supervised.cluster.name", folder.getFileName().toString());
    settings.put("supervised.node.name", name);
    settings.put("supervised.admin.port", Integer.toString(ADMIN_PORT));
    settings.put("supervised.admin.token", BackupCluster.TOKEN);
    settings.put("supervised.lease.duration", Timing.LEASE.toString());
    settings.put("supervised.shutdown.drain-timeout", Timing.PATIENCE.toString());
    settings.put("supervised.node.child-stop-timeout", Timing.PATIENCE.toString());
    settings.put("supervised.restart.backoff-max", "500ms");
    settings.put("supervised.memory.limit", "off");
    settings.put("supervised.call.stuck-after", Timing.PATIENCE.toString());
    if (plan.store() != Store.MEMORY) {
      settings.put(
          "supervised.store.timeout",
          plan.deadline().dividedBy(2).minusMillis(1).toString());
      settings.put("supervised.store.on-failure", plan.store().isStrict() ? "refuse" : "continue");
      settings.putAll(
          plan.store().isDatabase()
              ? Map.of("supervised.store.data-source", "bank")
              : Map.of("supervised.store.path", folder.toString()));
    }
    return settings;
  }

  /** Shuts a node down once it has answered its own clients. */
  public void stop(Server server) {
    withdraw(server);
    patiently("the requests on " + server.name()).until(() -> server.requests.get() == 0);
    history.announce(server.name() + " stops");
    servers.remove(server);
    server.stop();
  }

  public void kill(List<Server> victims) {
    victims.forEach(this::withdraw);
    servers.removeAll(victims);
    for (Server victim : victims) {
      history.died(victim.name());
      victim.silence();
    }
    victims.forEach(victim -> dying.put(victim.name(), victim.crash()));
    if (plan.store() == Store.DIRECTORY) {
      awaitDeaths(); // their journals are locked until then
    }
  }

  /** Waits until the threads of the killed nodes have ended. */
  void awaitDeaths() {
    Runnable wait = () -> dying.values().forEach(CompletableFuture::join);
    if (dying.values().stream().allMatch(CompletableFuture::isDone)) {
      wait.run(); // reports a failed stop
    } else {
      phases.measure("dead nodes", wait);
    }
  }

  /** Sends no further client to a node. */
  public synchronized void withdraw(Server server) {
    serving.remove(server);
  }

  public synchronized void admit(Server server) {
    serving.add(server);
    notifyAll();
  }

  /** Waits for a node that serves, and counts a request there. */
  synchronized Server route(int choice) throws InterruptedException {
    while (serving.isEmpty()) {
      wait();
    }
    Server server = serving.get(Math.floorMod(choice, serving.size()));
    server.requests.incrementAndGet();
    return server;
  }

  @Override
  public void close() {
    try (database) {
      kill(servers());
      awaitDeaths();
    }
  }
}
