package io.supervised.comparison;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Pipelined;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.comparison.ycsb.Records;
import jakarta.enterprise.inject.se.SeContainer;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** An entity for each record of YCSB, which is called through its stub. */
final class SupervisedRecords implements Contender, Records {
  private final Class<? extends User> type =
      Workload.ofThisNode().work() == Workload.Work.PIPELINED_YCSB
          ? PipelinedUser.class
          : User.class;
  private final SeContainer container =
      SupervisedContender.container(type, SupervisedContender.Database.class);
  private final Supervisor supervisor = container.select(Supervisor.class).get();
  private final Entities<? extends User> users = supervisor.entities(type);

  @SupervisedEntity
  public static class User {
    @Keep
    private Map<String, String> fields = new HashMap<>();

    @ReadOnly
    public Map<String, String> fields() {
      return fields;
    }

    public void update(Map<String, String> changes) {
      fields.putAll(changes);
    }
  }

  @Pipelined
  @SupervisedEntity
  public static class PipelinedUser extends User {}

  @Override
  public void join(int node, int size) throws Exception {
    Waiting.until(
        "a cluster of " + size, () -> supervisor.nodes().size() == size && supervisor.hasQuorum());
  }

  @Override
  public Records records() {
    return this;
  }

  @Override
  public void awaitBalance() throws Exception {
    Waiting.until(
        "the end of rebalancing",
        Duration.ofMinutes(2),
        Duration.ofMillis(500),
        () -> supervisor.planRebalance().isEmpty());
  }

  @Override
  public void insert(String key, Map<String, String> fields) {
    update(key, fields);
  }

  @Override
  public Map<String, String> read(String key) {
    return users.get(key).fields();
  }

  @Override
  public void update(String key, Map<String, String> changes) {
    users.get(key).update(changes);
  }

  @Override
  public void create(int from, int to) {
    throw new UnsupportedOperationException("no counters");
  }

  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    throw new UnsupportedOperationException("no counters");
  }

  @Override
  public BitSet here() {
    throw new UnsupportedOperationException("records are not located");
  }

  @Override
  public void leave() {
    container.close();
  }
}
