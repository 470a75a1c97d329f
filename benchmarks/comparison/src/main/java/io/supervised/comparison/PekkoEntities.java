package io.supervised.comparison;

import static java.util.Objects.requireNonNull;

import io.supervised.comparison.ycsb.Records;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.japi.function.Function;
import org.jspecify.annotations.Nullable;

/** A persistent entity of Cluster Sharding for each record of YCSB, or for each order. An order also serves as a counter. */
final class PekkoEntities implements Contender, Records {

  /** All attempts together take as long as the call deadline of Supervised in the rows of YCSB and lives. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final int ATTEMPTS = 6;

  private final boolean tuned;
  private @Nullable PekkoNode member;
  private @Nullable ClusterSharding sharding;

  /** A tuned one detects a failure about as soon as Supervised does. */
  PekkoEntities(boolean tuned) {
    this.tuned = tuned;
  }

  @Override
  public void join(int node, int size) throws Exception {
    member = PekkoProduction.start(node, size, tuned);
    sharding = ClusterSharding.get(Adapter.toTyped(member.system()));
    if (Workload.ofThisNode().work().isYcsb()) {
      sharding.init(Entity.of(PekkoRecord.TYPE, PekkoRecord::new));
    } else {
      sharding.init(Entity.of(PekkoOrder.TYPE, PekkoOrder::create));
    }
    member.awaitMembers(size);
  }

  private EntityRef<PekkoRecord.Command> user(String key) {
    return requireNonNull(sharding).entityRefFor(PekkoRecord.TYPE, key);
  }

  private EntityRef<PekkoOrder.Command> order(int number) {
    return requireNonNull(sharding).entityRefFor(PekkoOrder.TYPE, Integer.toString(number));
  }

  /** Asks again after a timeout, because Pekko delivers a message at most once. */
  private static <C, R> R await(EntityRef<C> entity, Function<ActorRef<R>, C> command) {
    for (int attempt = 1; ; attempt++) {
      try {
        return entity.ask(command, PATIENCE).toCompletableFuture().join();
      } catch (CompletionException failed) {
        if (attempt == ATTEMPTS || !(failed.getCause() instanceof TimeoutException)) {
          throw failed;
        }
        System.err.println("Asking " + entity.getEntityId() + " again after a timeout");
      }
    }
  }

  @Override
  public Records records() {
    return this;
  }

  @Override
  public void insert(String key, Map<String, String> fields) {
    update(key, fields);
  }

  @Override
  public Map<String, String> read(String key) {
    PekkoRecord.Fields fields = await(user(key), PekkoRecord.Read::new);
    return fields.values();
  }

  @Override
  public void update(String key, Map<String, String> changes) {
    await(user(key), (ActorRef<Done> replyTo) -> new PekkoRecord.Update(changes, replyTo));
  }

  @Override
  public long live(int number) {
    addNow(number, 0);
    addNow(number, 1);
    long paid = addNow(number, 1);
    boolean existed = await(order(number), PekkoOrder.Delete::new);
    return existed ? paid : 0;
  }

  @Override
  public void create(int from, int to) {
    AtomicInteger next = new AtomicInteger(from);
    ExecutorService threads = Executors.newFixedThreadPool(Workload.IN_FLIGHT);
    try {
      new ClosedLoad(() -> addNow(next.getAndIncrement(), 0), threads).repeat(to - from);
    } finally {
      threads.shutdown();
    }
  }

  /** Asks once, because {@link Recovery} repeats a lost call in the same way for all products. */
  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    return order(counter).ask(replyTo -> new PekkoOrder.Pay(amount, replyTo), PATIENCE);
  }

  @Override
  public long addNow(int counter, int amount) {
    return await(order(counter), (ActorRef<Long> replyTo) -> new PekkoOrder.Pay(amount, replyTo));
  }

  @Override
  public BitSet here() {
    return LiveCounters.here();
  }

  @Override
  public void leave() throws Exception {
    requireNonNull(member).leave();
  }
}
