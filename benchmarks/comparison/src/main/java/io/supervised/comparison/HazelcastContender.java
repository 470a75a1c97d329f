package io.supervised.comparison;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import com.hazelcast.topic.ITopic;
import com.hazelcast.transaction.TransactionOptions;
import com.hazelcast.transaction.TransactionalMap;
import io.supervised.comparison.ycsb.HazelcastRecords;
import io.supervised.comparison.ycsb.Records;
import java.io.Serializable;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** An entry of a map for each counter, as an object with one synchronous backup, or two if the workload is durable; a call is an entry processor where the entry is. */
final class HazelcastContender implements Contender {

  private static final int PORT = 19_700;
  private static final int BATCH = 1_000;

  /** The transaction log has two backups, like the entries. */
  private static final TransactionOptions TWO_PHASE = new TransactionOptions()
      .setTransactionType(TransactionOptions.TransactionType.TWO_PHASE)
      .setDurability(2);

  private final HazelcastInstance node = Hazelcast.newHazelcastInstance(configuration());
  private final IMap<Integer, Object> map = node.getMap("counters");

  /** Has the default configuration, which stores a record in the compact binary format. */
  private final IMap<Integer, Object> tickets = node.getMap("tickets");

  private record NewestFirst() implements Comparator<Map.Entry<Integer, Object>>, Serializable {
    @Override
    public int compare(Map.Entry<Integer, Object> one, Map.Entry<Integer, Object> other) {
      return Long.compare(((Ticket) other.getValue()).placed(), ((Ticket) one.getValue()).placed());
    }
  }

  /** What runs at the entry and at its backup. */
  private record Add(int amount) implements EntryProcessor<Integer, Object, Long> {

    private static final long serialVersionUID = 1L;

    @Override
    public Long process(Map.Entry<Integer, Object> entry) {
      if (entry.getValue() instanceof Order order) {
        Order paid = order.pay(amount);
        entry.setValue(paid);
        return paid.paid();
      }
      long value = (Long) entry.getValue() + amount;
      entry.setValue(value);
      return value;
    }
  }

  private static Config configuration() {
    Config configuration = new Config("comparison")
        .setProperty("hazelcast.logging.type", "none")
        .setProperty("hazelcast.phone.home.enabled", "false")
        .setProperty("hazelcast.shutdownhook.enabled", "false")
        .addMapConfig(new MapConfig("counters")
            .setInMemoryFormat(InMemoryFormat.OBJECT)
            .setBackupCount(Workload.ofThisNode().durable() ? 2 : 1));
    NetworkConfig network = configuration.getNetworkConfig().setPort(PORT);
    network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
    JoinConfig join = network.getJoin();
    join.getAutoDetectionConfig().setEnabled(false);
    join.getMulticastConfig().setEnabled(false);
    join.getTcpIpConfig().setEnabled(true);
    for (int index = 0; index < 3; index++) {
      join.getTcpIpConfig().addMember("127.0.0.1:" + (PORT + index));
    }
    return configuration;
  }

  @Override
  public void join(int number, int size) throws Exception {
    Waiting.until("a cluster of " + size, () -> node.getCluster().getMembers().size() == size);
  }

  @Override
  public void create(int from, int to) throws Exception {
    boolean ofTickets = Workload.ofThisNode().work().isTicket();
    Object initial = Workload.ofThisNode().work() == Workload.Work.ORDER ? Order.sample() : 0L;
    for (int first = from; first < to; first += BATCH) {
      Map<Integer, Object> batch = new HashMap<>();
      for (int counter = first; counter < Math.min(first + BATCH, to); counter++) {
        batch.put(counter, ofTickets ? Ticket.of(counter) : initial);
      }
      (ofTickets ? tickets : map).setAllAsync(batch).toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
  }

  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    return map.submitToKey(counter, new Add(amount));
  }

  @Override
  public long live(int number) {
    map.set(number, Order.sample());
    map.executeOnKey(number, new Add(1));
    long paid = map.executeOnKey(number, new Add(1));
    map.delete(number);
    return paid;
  }

  /** Locks in key order, because Hazelcast ends a deadlock only by a timeout. */
  @Override
  public void transfer(int from, int to, int amount) {
    node.executeTransaction(TWO_PHASE, transaction -> {
      TransactionalMap<Integer, Long> accounts = transaction.getMap("counters");
      for (int account : new int[] {Math.min(from, to), Math.max(from, to)}) {
        accounts.set(account, accounts.getForUpdate(account) + (account == to ? amount : -amount));
      }
      return null;
    });
  }

  @Override
  public Consumer<Tick> subscribe(Consumer<Tick> subscriber) {
    ITopic<Tick> topic = node.getTopic("ticks");
    topic.addMessageListener(message -> subscriber.accept(message.getMessageObject()));
    return tick -> {
      var _ = topic.publishAsync(tick);
    };
  }

  @Override
  public Records records() {
    return new HazelcastRecords(node.getMap("counters"));
  }

  @Override
  public int page(Instant before) {
    Predicate<Integer, Object> open = Predicates.and(
        Predicates.equal("status", Ticket.Status.OPEN.name()),
        Predicates.lessThan("placed", before.getEpochSecond()));
    return tickets
        .entrySet(Predicates.pagingPredicate(open, new NewestFirst(), Ticket.PAGE))
        .size();
  }

  @Override
  public BitSet here() {
    BitSet here = new BitSet();
    map.localKeySet().forEach(here::set);
    return here;
  }

  @Override
  public void leave() {
    node.shutdown();
  }
}
