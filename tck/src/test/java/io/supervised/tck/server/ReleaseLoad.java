package io.supervised.tck.server;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import io.supervised.tck.server.LoadBalancer.RequestFailedException;
import io.supervised.tck.server.LoadBalancer.Target;
import io.supervised.tck.server.ShopClient.Reply;
import io.supervised.tck.server.ShopClient.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Customers of both {@linkplain ShopRelease releases}, one for each kind of change, who place, pay and ship orders and transfer money until they are closed.
 * Each request goes to a random node. A failure is recorded and ends its order, so that one run shows all failures.
 */
final class ReleaseLoad implements AutoCloseable {

  /** What release 2 has added. */
  enum Change {
    METHOD,
    FIELD,
    CONSTANT,
    MESSAGE
  }

  private static final int ORDERS_PER_STEP = 12;
  private static final int CARTS_EACH = 4;
  private static final String POINTS = "7";
  private static final Set<String> ONLY_IN_RELEASE_2 = Set.of("note", "greeting", "points");

  /** Without it, the customers take the CPU from a server that deploys. */
  private static final Duration THINK_TIME = Duration.ofMillis(150);

  private final LoadBalancer balancer;
  private final ReleaseTransfers transfers;
  private final List<CompletableFuture<Void>> customers = new ArrayList<>();

  /** The values of each completed order, by their names in its details. */
  private final Map<String, Map<String, String>> acknowledged = new ConcurrentHashMap<>();

  /** The changes that release 2 has sent to orders that were running on release 1. */
  private final Queue<Change> crossings = new ConcurrentLinkedQueue<>();

  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicInteger ended = new AtomicInteger();
  private volatile boolean closed;

  ReleaseLoad(LoadBalancer balancer) {
    this.balancer = balancer;
    this.transfers = new ReleaseTransfers(balancer);
    for (Change change : Change.values()) {
      customers.add(CompletableFuture.runAsync(
          () -> shop(change), task -> new Thread(task, "customer").start()));
    }
  }

  private void shop(Change change) {
    int[][] callsByRelease = new int[CARTS_EACH][2];
    for (int turn = 0; !closed; turn++) {
      String id = change + "-" + turn;
      int cart = turn % CARTS_EACH;
      balancer.session(() -> {
        recordingFailure(() -> order(id, change));
        recordingFailure(() -> addToCart("cart-" + change + "-" + cart, callsByRelease[cart]));
        recordingFailure(transfers::transfer);
      });
      ended.incrementAndGet();
    }
  }

  private void order(String id, Change change) {
    String path = "orders/" + id;
    Map<String, String> values =
        new HashMap<>(Map.of("sku", ShopLoad.SKU, "status", "PAID", "shipped", "STANDARD"));
    if (change != Change.FIELD) {
      place(balancer.any(), id, values);
    }
    // This creates an order that is not placed yet.
    String holder = send(balancer.any(), Request.get(path + "/holder")).member("release");
    Target target = balancer.newest();
    if (change == Change.FIELD) {
      place(target, id, values);
    } else if (target.release() == 1) {
      send(target, post(path + "/shipping/STANDARD"));
    } else if (change == Change.CONSTANT) {
      send(target, post(path + "/shipping/EXPRESS"));
      values.put("shipped", "EXPRESS");
    } else if (change == Change.METHOD) {
      send(target, post(path + "/greeting/hello-" + id));
      values.put("greeting", "hello-" + id);
    } else {
      send(target, post("stock/" + ShopLoad.SKU + "/bonus/" + id + "/" + POINTS));
      values.put("points", POINTS);
      // The manual allows no pending message of release 2 when its last node leaves.
      Eventually.holds(
          () -> assertThat(send(target, details(id)).member("points")).as(id).isEqualTo(POINTS));
    }
    if (holder.equals("1") && target.release() == 2) {
      crossings.add(change);
    }
    assertThat(send(balancer.any(), Request.get(path + "/reservation")).member("status"))
        .as(id)
        .isEqualTo("AWAITING_PAYMENT");
    String receipt = send(balancer.any(), Request.pay(id, "payment")).member("receipt");
    assertThat(receipt).as("receipt of %s", id).isNotEmpty();
    values.put("receipt", receipt);
    send(balancer.any(), post(path + "/shipment"));
    acknowledged.put(id, values);
    check(balancer.any(), id);
  }

  private void place(Target target, String id, Map<String, String> values) {
    if (target.release() == 1) {
      send(target, Request.place(id, ShopLoad.SKU, 1));
    } else {
      String item =
          "{\"sku\":\"%s\",\"quantity\":1,\"note\":\"for-%s\"}".formatted(ShopLoad.SKU, id);
      send(target, new Request("PUT", "orders/" + id, "", item));
      values.put("note", "for-" + id);
    }
  }

  private void addToCart(String cart, int[] callsByRelease) {
    String answer = send(balancer.any(), post("release/" + cart)).ok();
    int release = answer.startsWith("1") ? 1 : 2;
    int own = ++callsByRelease[release - 1];
    int all = callsByRelease[0] + callsByRelease[1];
    assertThat(answer).as(cart).isEqualTo("%d %d %d %d", release, own, all, all);
  }

  private Reply send(Target target, Request request) {
    LockSupport.parkNanos(THINK_TIME.toNanos());
    return balancer.send(target, ShopLoad.CUSTOMER, request);
  }

  private static Request post(String path) {
    return new Request("POST", path, "", "");
  }

  private static Request details(String id) {
    return Request.get("orders/" + id + "/details");
  }

  private void recordingFailure(Runnable requests) {
    try {
      requests.run();
    } catch (RequestFailedException | ConditionTimeoutException | AssertionError failure) {
      String entry = Instant.now() + " " + failure.getMessage();
      failures.add(entry);
      System.out.println(entry);
    }
  }

  /** Checks the accounts, reads all orders through one node, and returns how many of their values it has compared. */
  int checkAll(Target target) {
    recordingFailure(transfers::assertKept);
    AtomicInteger compared = new AtomicInteger();
    acknowledged.keySet().parallelStream()
        .forEach(id -> recordingFailure(() -> compared.addAndGet(check(target, id))));
    return compared.get();
  }

  private int check(Target target, String id) {
    Map<String, String> expected = new HashMap<>(acknowledged.get(id));
    if (target.release() == 1) {
      expected.keySet().removeAll(ONLY_IN_RELEASE_2);
    }
    Reply details = balancer.send(target, ShopLoad.CUSTOMER, details(id));
    assertThat(expected.keySet().stream().collect(toMap(name -> name, details::member)))
        .as("%s, read through node %s: %s", id, target.node().name(), details)
        .isEqualTo(expected);
    return expected.size();
  }

  /** Returns when further orders have ended. */
  void awaitProgress() {
    int enough = ended.get() + ORDERS_PER_STEP;
    await(() -> assertThat(ended).as("ended orders").hasValueGreaterThanOrEqualTo(enough));
  }

  /** Returns when each change has been sent to an order on release 1, and tells how often. */
  Map<Change, Integer> awaitCrossings() {
    await(() -> assertThat(Set.copyOf(crossings)).contains(Change.values()));
    return crossings.stream().collect(toMap(change -> change, change -> 1, Integer::sum));
  }

  void forgetCrossings() {
    crossings.clear();
  }

  private void await(Runnable assertion) {
    Starting.holds(() -> {
      customers.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
      assertion.run();
    });
  }

  int orders() {
    return acknowledged.size();
  }

  /** The failed requests and wrong values. */
  List<String> failures() {
    return List.copyOf(failures);
  }

  @Override
  public void close() {
    closed = true;
    CompletableFuture.allOf(customers.toArray(CompletableFuture<?>[]::new)).join();
  }
}
