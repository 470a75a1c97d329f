package io.supervised.job.rows;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The runs of the rows, and the background work that writes, merges and deletes them. A run is written only once a durable commit
 * names it as garbage, and is deleted only once a durable commit has dropped it. So no crash loses or leaks a page. Not thread-safe.
 */
final class RunSet {

  private static final int FAN_IN = 4;
  private static final int MOST_MERGES = 3;

  /** Fewer rows are not worth a merge of all runs. */
  private static final int FEW_ROWS = 20_000;

  /** Writes a run that replaces others, or that precedes all if it has no inputs. */
  private record Build(Run target, List<RunLayer> inputs, long namedIn, Task<Run> task) {}

  private record Garbage(Run run, long droppedIn, Task<Run> task) {}

  private final Host host;
  private final CommitCounter commits;
  private final long epoch;

  /** The newest comes first. */
  private final List<RunLayer> runs = new ArrayList<>();

  private final List<Build> builds = new ArrayList<>();
  private final Deque<Garbage> garbage = new ArrayDeque<>();
  private int created;

  RunSet(Host host, CommitCounter commits, long epoch) {
    this.host = host;
    this.commits = commits;
    this.epoch = epoch;
  }

  void read(Input manifest) {
    for (int left = manifest.integer(); left > 0; left--) {
      runs.add(layerOf(Run.read(manifest)));
    }
    for (int left = manifest.integer(); left > 0; left--) {
      discard(Run.read(manifest));
    }
  }

  void write(Output manifest) {
    manifest.number(runs.size());
    runs.forEach(layer -> layer.run().write(manifest));
    manifest.number(garbage.size() + builds.size());
    garbage.forEach(each -> each.run().write(manifest));
    builds.forEach(each -> each.target().write(manifest));
  }

  List<RunLayer> layers() {
    return runs;
  }

  private RunLayer layerOf(Run run) {
    return new RunLayer(run, host.store(), host.cache());
  }

  private Run newRun(int tier) {
    return Run.unwritten(Long.toString(epoch, 36) + "-" + created++, tier);
  }

  private Run write(Run target, List<Iterator<Change>> layers, boolean oldest) {
    return new RunWriter(target, host.store(), host.pageSize()).write(layers, oldest);
  }

  private void discard(Run run) {
    garbage.add(new Garbage(run, commits.next(), new Task<>(host, () -> {
      run.delete(host.store());
      return run;
    })));
  }

  /** Has the newest run written from a layer that no longer changes. */
  void flush(HeapLayer frozen) {
    build(0, List.of(), () -> List.of(frozen.changes().iterator()));
  }

  /** A repeated attempt writes the same pages with the same content. */
  private void build(int tier, List<RunLayer> inputs, Supplier<List<Iterator<Change>>> layers) {
    Run target = newRun(tier);
    boolean oldest = runs.isEmpty() || inputs.contains(runs.getLast());
    builds.add(new Build(
        target,
        inputs,
        commits.next(),
        new Task<>(host, () -> write(target, layers.get(), oldest))));
  }

  private void merge(List<RunLayer> neighbours, int tier) {
    List<RunLayer> inputs = List.copyOf(neighbours);
    build(
        tier,
        inputs,
        () -> inputs.stream().map(run -> run.uncached().upFrom("")).toList());
  }

  /** Merges all runs into one without hidden rows. False if it must wait for another merge. */
  boolean mergeAll() {
    if (isMerging()) {
      return false;
    } else if (hasHiddenRows()) {
      merge(runs, highestTier());
    }
    return true;
  }

  private int highestTier() {
    return runs.stream().mapToInt(layer -> layer.run().tier()).max().orElse(0);
  }

  boolean hasHiddenRows() {
    return runs.stream().anyMatch(layer -> layer.run().overrides() > 0);
  }

  boolean isMerging() {
    return builds.stream().anyMatch(build -> !build.inputs().isEmpty());
  }

  boolean isFlushing() {
    return builds.stream().anyMatch(build -> build.inputs().isEmpty());
  }

  /** Adopts the finished work, and starts what is due. */
  void advance(long now) {
    for (Build build : List.copyOf(builds)) {
      if (commits.isDurable(build.namedIn(), now)) {
        build.task().poll(now).ifPresent(written -> {
          builds.remove(build);
          replace(build.inputs(), written);
        });
      }
    }
    planMerge();
    for (Build build : builds) {
      var _ = commits.isDurable(build.namedIn(), now); // the answer leads to the next commit
    }
    for (Garbage first = garbage.peek();
        first != null
            && commits.isDurable(first.droppedIn(), now)
            && first.task().poll(now).isPresent();
        first = garbage.peek()) {
      garbage.remove();
    }
  }

  private void replace(List<RunLayer> inputs, Run written) {
    int at = inputs.isEmpty() ? 0 : runs.indexOf(inputs.getFirst());
    runs.removeAll(inputs);
    if (written.pages() > 0) {
      runs.add(at, layerOf(written));
    }
    for (RunLayer input : inputs) {
      host.cache().forget(input);
      discard(input.run());
    }
  }

  private void planMerge() {
    long rows = runs.stream().mapToLong(layer -> layer.run().rows()).sum();
    long overrides = runs.stream().mapToLong(layer -> layer.run().overrides()).sum();
    if (rows > FEW_ROWS && overrides > rows / 3 && mergeAll()) {
      return;
    }
    for (int first = 0; first + FAN_IN <= runs.size() && builds.size() < MOST_MERGES; first++) {
      int tier = runs.get(first).run().tier();
      List<RunLayer> alike = runs.subList(first, runs.size()).stream()
          .takeWhile(layer -> layer.run().tier() == tier
              && builds.stream().noneMatch(build -> build.inputs().contains(layer)))
          .toList();
      if (alike.size() >= FAN_IN) {
        merge(alike, tier + 1);
      }
    }
  }

  /** Replaces all runs and builds by one run of their readable rows and some newer layers. Blocks. */
  void rewrite(List<HeapLayer> newer, Consumer<KeyRange> lost) {
    builds.forEach(build -> discard(build.target()));
    builds.clear();
    List<Iterator<Change>> layers = Stream.concat(
            newer.stream().map(layer -> layer.changes().iterator()),
            runs.stream().map(layer -> layer.salvage(lost)))
        .toList();
    replace(List.copyOf(runs), write(newRun(highestTier()), layers, true));
  }

  /** Writes the newest run. Blocks. */
  void flushNow(HeapLayer layer) {
    replace(List.of(), write(newRun(0), List.of(layer.changes().iterator()), false));
  }

  void close() {
    runs.forEach(host.cache()::forget);
  }

  Optional<Throwable> failure() {
    return Stream.concat(builds.stream().map(Build::task), garbage.stream().map(Garbage::task))
        .flatMap(task -> task.failure().stream())
        .findFirst();
  }
}
