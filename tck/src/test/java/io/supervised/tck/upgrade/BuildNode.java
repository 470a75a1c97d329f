package io.supervised.tck.upgrade;

import io.supervised.CallerIdentity;
import io.supervised.ChildSpec;
import io.supervised.ClusterNode;
import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import io.supervised.StartResult;
import io.supervised.Supervisor;
import io.supervised.lock.FencedLocks;
import io.supervised.lock.FencedSemaphores;
import io.supervised.lock.Hold;
import io.supervised.lock.LockChild;
import io.supervised.lock.SemaphoreChild;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.Extension;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A node as a process of its own that does what its standard input says, line by line, and answers each line with one. It runs on whichever
 * build is on the class path, so it uses the public API alone. It leaves in order when its input ends.
 */
public final class BuildNode {

  /** The system property that omits the beans of locks. A library's beans count towards the release of an application. */
  static final String WITHOUT_LOCKS = "upgrade.without-locks";

  /** The system property that makes it another application, whose bean of the same name is the {@link OtherTally}. */
  static final String OTHER_APPLICATION = "upgrade.other-application";

  private final Supervisor supervisor;
  private final Instance<FencedLocks> locks;
  private final Instance<FencedSemaphores> semaphores;
  private final Teller teller;
  private final CallerIdentity caller;
  private final EntityLoad load;
  private final Map<String, Hold> holds = new HashMap<>();
  private final Map<String, CompletionStage<Integer>> expected = new HashMap<>();

  private BuildNode(
      Supervisor supervisor,
      Instance<FencedLocks> locks,
      Instance<FencedSemaphores> semaphores,
      Teller teller,
      CallerIdentity caller) {
    this.caller = caller;
    this.teller = teller;
    this.locks = locks;
    this.semaphores = semaphores;
    this.supervisor = supervisor;
    this.load = new EntityLoad(visits(), accounts());
  }

  /** Runs a node; the settings are system properties. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (SeContainer container = SeContainerInitializer.newInstance()
            .disableDiscovery()
            .addExtensions(extensions())
            .addBeanClasses(
                Boolean.getBoolean(OTHER_APPLICATION) ? OtherTally.class : Tally.class,
                Basket.class,
                Wallet.class,
                Auditor.class,
                Visits.class,
                Account.class,
                Teller.class,
                Database.class)
            .addBeanClasses(
                Boolean.getBoolean(WITHOUT_LOCKS)
                    ? new Class<?>[0]
                    : new Class<?>[] {
                      FencedLocks.class,
                      LockChild.class,
                      FencedSemaphores.class,
                      SemaphoreChild.class
                    })
            .addBeanClasses(
                Boolean.getBoolean(StartObserver.ENABLED)
                    ? new Class<?>[] {StartObserver.class}
                    : new Class<?>[0])
            .addBeanClasses(
                Boolean.getBoolean(Safe.ENABLED) ? new Class<?>[] {Safe.class} : new Class<?>[0])
            .initialize();
        BufferedReader orders =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      BuildNode node = new BuildNode(
          container.select(Supervisor.class).get(),
          container.select(FencedLocks.class),
          container.select(FencedSemaphores.class),
          container.select(Teller.class).get(),
          container.select(CallerIdentity.class).get());
      System.out.println("ready");
      for (String order = orders.readLine(); order != null; order = orders.readLine()) {
        System.out.println(node.answer(order.split(" ", -1)));
      }
    }
  }

  private static Extension[] extensions() {
    return ServiceLoader.load(Extension.class).stream()
        .map(ServiceLoader.Provider::get)
        .toArray(Extension[]::new);
  }

  private String answer(String[] order) throws InterruptedException {
    try {
      return switch (order[0]) {
        case "nodes" ->
          supervisor.nodes().stream()
              .map(ClusterNode::name)
              .sorted()
              .collect(Collectors.joining(" "));
        case "start" ->
          supervisor
              .startChild(ChildSpec.of(Tally.class).named(order[1]).build())
              .name();
        case "crowd" -> Long.toString(crowd(supervisor, Integer.parseInt(order[1])));
        case "add" ->
          Integer.toString(supervisor.child(Tally.class, order[1]).call(tally -> tally.add(1)));
        case "where" -> supervisor.whereIs(order[1]).map(ClusterNode::name).orElse("nowhere");
        case "children" -> Long.toString(supervisor.countChildren());
        case "passivated" -> Long.toString(supervisor.countPassivatedChildren());
        case "put" -> Integer.toString(supervisor.child(Basket.class, order[1]).call(Basket::put));
        case "visit" -> Integer.toString(visits().get(order[1]).add());
        case "revisit" ->
          visits()
              .ifExists(order[1])
              .map(found -> Integer.toString(found.add()))
              .orElse("absent");
        case "forget" -> Boolean.toString(visits().delete(order[1]));
        case "visitors" -> Long.toString(visits().count());
        case "visited" ->
          Long.toString(
              visits().query().equalTo("count", Integer.valueOf(order[1])).count());
        case "expect" -> expect(Integer.parseInt(order[1]), order[2]);
        case "expected" ->
          expected.remove(order[1]).toCompletableFuture().join().toString();
        case "transfer" ->
          Integer.toString(accounts().get(order[2]).transfer(next(order[2]), order[1] + order[2]));
        case "teller" ->
          Integer.toString(teller.transfer(order[2], next(order[2]), order[1] + order[2]));
        case "collide" ->
          Integer.toString(accounts().get(next(order[2])).transfer(order[2], order[1] + order[2]));
        case "receive" -> Integer.toString(accounts().get(order[1]).receive(order[2]));
        case "totals" ->
          accounts()
              .read(order[1], Account.Totals.class)
              .map(totals -> totals.sent() + " " + totals.received())
              .orElse("absent");
        case "load" -> {
          load.start();
          yield "loading";
        }
        case "lives" -> Long.toString(load.lives());
        case "unload" -> load.stop();
        case "owner" -> supervisor.nodeFor(order[1]).map(ClusterNode::name).orElse("nobody");
        case "open" ->
          supervisor
              .startChild(ChildSpec.of(Wallet.class).named(order[1]).build())
              .name();
        case "pay" -> pay(order[1], order[2]);
        case "note" -> {
          wallet(order[2]).note(order[1]);
          yield "sent";
        }
        case "block", "unblock" -> {
          wallet(order[1]).block(order[0].equals("block"));
          yield "done";
        }
        case "book" -> wallet(order[1]).book();
        case "audits" -> wallet(order[1]).audits();
        case "safe" -> openSafe(order[1], order[2]);
        case "lock" -> keep(order[1], locks.get().tryLock(order[1], Duration.ZERO));
        case "permit" -> permit(order[1], Duration.parse(order[2]), order[3]);
        case "unlock" -> {
          holds.remove(order[1]).close();
          yield "free";
        }
        default -> "unknown order " + order[0];
      };
    } catch (DuplicateValueException taken) {
      return "duplicate";
    } catch (RuntimeException failed) {
      return failed.toString().replace('\n', ' ');
    }
  }

  /** Without its key, the previous release refuses to act as a user, as its calls carry none. */
  private String openSafe(String node, String role) {
    Safe safe = supervisor.child(Safe.class, "safe@" + node).proxy();
    try {
      return caller.callAs("ada", Set.of(role), safe::open);
    } catch (IllegalStateException withoutUsers) {
      return safe.open();
    }
  }

  private Entities<Visits> visits() {
    return supervisor.entities(Visits.class);
  }

  private Entities<Account> accounts() {
    return supervisor.entities(Account.class);
  }

  /** The 20 wallets form a ring, and so do the accounts. */
  private static String next(String number) {
    return Integer.toString((Integer.parseInt(number) + 1) % 20);
  }

  private String expect(int visits, String id) {
    expected.put(
        id,
        visits().child(id).await(Visits::count, count -> count == visits, Duration.ofMinutes(1)));
    return "waiting";
  }

  private Wallet wallet(String name) {
    return supervisor.child(Wallet.class, name).proxy();
  }

  /** Each of the 20 wallets pays the next one. Answers with the number of the payment. */
  private String pay(String purpose, String number) {
    String receiver = "wallet-" + next(number);
    Wallet.Payment payment = new Wallet.Payment(purpose, List.of(1, 2), StandardCharsets.UTF_8);
    return Integer.toString(
        wallet("wallet-" + number).pay(purpose, payment, receiver).number());
  }

  /** Asks for one of two permits, whose hold is then named by the holder and the semaphore. */
  private String permit(String holder, Duration patience, String semaphore)
      throws InterruptedException {
    return keep(holder + semaphore, semaphores.get().tryAcquire(semaphore, 2, patience));
  }

  /** Answers with the fence, or with "held". */
  private String keep(String name, Optional<Hold> hold) {
    hold.ifPresent(acquired -> holds.put(name, acquired));
    return hold.map(acquired -> Long.toString(acquired.fence())).orElse("held");
  }

  /** Starts so many children together; answers how many have started. */
  private static long crowd(Supervisor supervisor, int size) {
    return supervisor
        .startChildren(IntStream.range(0, size)
            .mapToObj(
                number -> ChildSpec.of(Tally.class).named("crowd-" + number).build())
            .toList())
        .stream()
        .filter(StartResult.Started.class::isInstance)
        .count();
  }
}
