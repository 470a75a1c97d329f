package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The workers of a queue with their permits. It has all their rows in the heap. */
final class Workers {

  private final QueueState state;
  private final Map<String, Worker> byNode = new TreeMap<>();
  private final Map<Long, Permit> byJob = new HashMap<>();
  private final Map<String, Integer> byKey = new HashMap<>();
  private int metered;

  Workers(QueueState state) {
    this.state = state;
    Map<Long, Worker> byNumber = new HashMap<>();
    state.forEach(Keys.WORKER, row -> {
      Worker worker = Worker.decode(row.key().substring(1), row.value());
      byNode.put(worker.node, worker);
      byNumber.put(worker.number, worker);
      applyLimits(worker);
    });
    state.forEach(
        Keys.PERMIT,
        row -> index(Permit.decode(
            Keys.lastNumberIn(row.key()),
            row.value(),
            number -> requireNonNull(byNumber.get(number)))));
  }

  Collection<Worker> all() {
    return byNode.values();
  }

  Stream<Worker> takers() {
    return all().stream().filter(worker -> worker.limits != null);
  }

  /** Those of all workers that take jobs. While two releases run, the lower ones hold. */
  Stream<Limits> limits() {
    return takers().map(worker -> requireNonNull(worker.limits));
  }

  int lowest(ToIntFunction<Limits> limit) {
    return limits().mapToInt(limit).min().orElse(Limits.NONE);
  }

  Worker findOrCreate(String node, String name) {
    Worker worker = byNode.get(node);
    if (worker == null) {
      long number = all().stream().mapToLong(each -> each.number).max().orElse(0) + 1;
      worker = new Worker(node, number, name);
      byNode.put(node, worker);
      state.rows.insert(Keys.WORKER + node, worker.encode());
    }
    return worker;
  }

  /** To be called when its declared limits or the changes of operators have changed. */
  void applyLimits(Worker worker) {
    worker.limits = worker.declared == null
        ? null
        : worker.declared.inEffect(state.header.changed, worker.traits.perNodeImplied());
  }

  /** While two releases run, the longer one holds. 0 if no worker declares one. */
  long retention() {
    return all().stream().mapToLong(worker -> worker.traits.retention()).max().orElse(0);
  }

  void save(Worker worker) {
    state.rows.put(Keys.WORKER + worker.node, worker.encode());
  }

  /** It must have no permits. */
  void remove(Worker worker) {
    byNode.remove(worker.node);
    state.rows.delete(Keys.WORKER + worker.node);
  }

  @Nullable
  Permit permitOf(long job) {
    return byJob.get(job);
  }

  Collection<Permit> permits() {
    return byJob.values();
  }

  int permitsFor(String key) {
    return byKey.getOrDefault(key, 0);
  }

  /** The permits whose handlers count towards the rate, but are not known to have begun. */
  int pendingStarts() {
    return metered;
  }

  Stream<Permit> running() {
    return all().stream().flatMap(Worker::running);
  }

  void add(Permit permit) {
    index(permit);
    state.rows.insert(Keys.of(Keys.PERMIT, permit.job), permit.encode());
  }

  private void index(Permit permit) {
    byJob.put(permit.job, permit);
    permit.worker.permits.put(permit.fence, permit);
    byKey.merge(permit.key, 1, Integer::sum);
    metered += permit.metered == 0 ? 0 : 1;
  }

  void save(Permit permit) {
    state.rows.put(Keys.of(Keys.PERMIT, permit.job), permit.encode());
  }

  /** Counts its start towards the rate, unless that is done. */
  void countStart(Permit permit) {
    if (permit.metered != 0) {
      state.header.rate.record(state.now, permit.metered);
      permit.metered = 0;
      metered--;
    }
  }

  void revoke(Permit permit) {
    permit.revoked = true;
    permit.worker.uninformed = true;
    save(permit);
  }

  void remove(Permit permit) {
    byJob.remove(permit.job);
    permit.worker.permits.remove(permit.fence);
    byKey.computeIfPresent(permit.key, (_, count) -> count == 1 ? null : count - 1);
    metered -= permit.metered == 0 ? 0 : 1;
    state.rows.delete(Keys.of(Keys.PERMIT, permit.job));
  }
}
