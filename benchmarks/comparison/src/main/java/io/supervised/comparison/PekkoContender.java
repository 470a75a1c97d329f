package io.supervised.comparison;

import static java.util.Objects.requireNonNull;

import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;

/**
 * An actor of Cluster Sharding for each counter, remembered in memory. A message is a number with the amount above and the counter below, and an
 * answer is one too, so that Pekko's quickest serializers do.
 */
final class PekkoContender implements Contender {

  private static final int SHARDS = 100;

  /** Above the amount. */
  private static final long START = 1L << 62;

  /** More would be dropped by the queue to another node. */
  private static final int MOST_UNDER_WAY = 2_000;

  private static final long PATIENCE_MILLIS = 20_000;

  private static final String SETTINGS =
      "pekko.cluster.sharding { remember-entities = on, remember-entities-store = ddata, distributed-data.durable.keys = [] }";

  private @Nullable PekkoNode member;
  private @Nullable ActorRef region;

  private static final class Counter extends AbstractActor {

    private final int number = Integer.parseInt(getSelf().path().name());
    private long value;

    @Override
    public void preStart() {
      LiveCounters.began(number);
    }

    @Override
    public void postStop() {
      LiveCounters.ended(number);
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(Long.class, message -> {
            value += message >>> Integer.SIZE;
            getSender().tell(value, getSelf());
          })
          .build();
    }
  }

  private static final class Messages implements ShardRegion.MessageExtractor {

    @Override
    public String entityId(Object message) {
      return Integer.toString(((Long) message).intValue());
    }

    @Override
    public Object entityMessage(Object message) {
      return ((Long) message & START) == 0
          ? message
          : new ShardRegion.StartEntity(entityId(message));
    }

    @Override
    public String shardId(Object message) {
      String entity =
          message instanceof ShardRegion.StartEntity start ? start.entityId() : entityId(message);
      return Integer.toString(Integer.parseInt(entity) % SHARDS);
    }
  }

  @Override
  public void join(int node, int size) throws Exception {
    member = PekkoNode.start(node, SETTINGS);
    region = ClusterSharding.get(member.system())
        .start(
            "counters",
            Props.create(Counter.class, Counter::new),
            ClusterShardingSettings.create(member.system()),
            new Messages());
    member.awaitMembers(size);
  }

  @Override
  public void create(int from, int to) throws Exception {
    Semaphore room = new Semaphore(MOST_UNDER_WAY);
    for (int counter = from; counter < to; counter++) {
      Waiting.forPermits("the start of a counter", room, 1);
      start(counter, room);
    }
    Waiting.forPermits("the last starts of counters", room, MOST_UNDER_WAY);
  }

  /** What gets no answer, as many of the first ones do, is asked again. */
  private void start(int counter, Semaphore room) {
    var _ = ask(START | counter).whenComplete((answer, failed) -> {
      if (failed == null) {
        room.release();
      } else {
        start(counter, room);
      }
    });
  }

  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    return ask((long) amount << Integer.SIZE | counter).thenApply(Long.class::cast);
  }

  /** Pekko's own stage for Java would begin a thread for each answer on a machine with two cores. */
  private CompletableFuture<Object> ask(long message) {
    CompletableFuture<Object> answer = new CompletableFuture<>();
    Patterns.ask(region, message, PATIENCE_MILLIS)
        .onComplete(
            result -> result.isSuccess()
                ? answer.complete(result.get())
                : answer.completeExceptionally(result.failed().get()),
            scala.concurrent.ExecutionContext.parasitic$.MODULE$);
    return answer;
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
