package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import io.supervised.tck.server.ShopClient.Reply;
import io.supervised.tck.server.ShopClient.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/** Clients that place and pay orders, and book on ledgers, until they are closed. An answer that the manual does not allow fails the test. */
final class ShopLoad implements AutoCloseable {

  static final String CUSTOMER = "bob";
  static final String SKU = "coffee";

  private static final int CUSTOMERS = 2;
  private static final int BOOKKEEPERS = 4;
  private static final int LEDGERS_EACH = 2;
  private static final int PAYMENTS_PER_STEP = 4;
  private static final int BOOKINGS_PER_STEP = 16;

  /** Without it, the clients take the CPU from a server that deploys. */
  private static final Duration THINK_TIME =
      Duration.ofMillis((long) (100 * Eventually.multiplier()));

  private final Acknowledged acknowledged;
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private final AtomicInteger repeated = new AtomicInteger();
  private volatile boolean outageExpected;
  private volatile boolean closed;

  /** Starts the clients, and spreads them over the nodes. */
  ShopLoad(Acknowledged acknowledged, List<ShopClient> nodes) {
    this.acknowledged = acknowledged;
    for (int i = 0; i < CUSTOMERS; i++) {
      ShopClient node = nodes.get(i % nodes.size()).as(CUSTOMER);
      start(turn -> order(node, turn % 3 != 0));
    }
    for (int i = 0; i < BOOKKEEPERS; i++) {
      ShopClient node = nodes.get(i % nodes.size());
      int first = i * LEDGERS_EACH;
      start(turn -> book(node, "ledger-" + (first + turn % LEDGERS_EACH), turn % 5 == 4));
    }
  }

  private void start(IntConsumer step) {
    clients.add(CompletableFuture.runAsync(
        () -> {
          try {
            for (int turn = 0; !closed; turn++) {
              step.accept(turn);
            }
          } catch (CancellationException ended) {
            // the outcome of its last request is unknown, and therefore not acknowledged
          }
        },
        task -> new Thread(task, "client").start()));
  }

  private void order(ShopClient node, boolean pay) {
    String order = UUID.randomUUID().toString();
    String status = repeat(node, Request.place(order, SKU, 1)).member("status");
    acknowledged.placed(order);
    while (pay && status.equals("RESERVING")) {
      status = repeat(node, Request.get("orders/" + order)).member("status");
    }
    if (pay) {
      Reply payment = repeat(node, Request.pay(order, "payment"));
      if (payment.status() == 409) {
        assertThat(payment.body()).as("a late payment").contains("CANCELLED");
      } else {
        acknowledged.paid(order, payment.member("receipt"));
      }
    }
  }

  private void book(ShopClient node, String ledger, boolean fail) {
    Reply reply = repeat(node, Request.get("probe/ledger/" + ledger + (fail ? "/fail" : "/book")));
    if (fail) {
      assertThat(reply.ok()).isEqualTo("rolled back");
    } else {
      acknowledged.booked(ledger, Integer.parseInt(reply.ok()));
    }
  }

  private Reply repeat(ShopClient node, Request request) {
    while (!closed) {
      LockSupport.parkNanos(THINK_TIME.toNanos());
      Reply reply;
      try {
        reply = node.sendOnce(request);
      } catch (IllegalStateException unreachable) {
        if (outageExpected) {
          break;
        }
        throw unreachable;
      }
      // A server that is stopping may answer with any error, or with an empty page.
      if (outageExpected && (reply.status() != 200 || reply.body().isEmpty())) {
        break;
      }
      if (!reply.isTemporary()) {
        return reply;
      }
      repeated.incrementAndGet();
    }
    throw new CancellationException();
  }

  /** From now on, a client ends with its first request that fails. */
  void expectOutage() {
    outageExpected = true;
  }

  /** Returns when further payments and bookings have been acknowledged. */
  void awaitProgress() {
    int payments = acknowledged.payments() + PAYMENTS_PER_STEP;
    int bookings = acknowledged.bookings() + BOOKINGS_PER_STEP;
    Starting.holds(() -> {
      clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
      assertThat(acknowledged.payments()).as("payments").isGreaterThanOrEqualTo(payments);
      assertThat(acknowledged.bookings()).as("bookings").isGreaterThanOrEqualTo(bookings);
    });
  }

  /** How many requests were answered with 503 or 504. */
  int repeated() {
    return repeated.get();
  }

  @Override
  public void close() {
    closed = true;
    CompletableFuture.allOf(clients.toArray(CompletableFuture<?>[]::new)).join();
  }
}
