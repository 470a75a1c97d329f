package io.supervised.job.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the commits and pages of {@link PagedRows} in the heap, and runs their background work only when asked. A crash goes back to
 * any commit that may be durable, and the work of the crashed opening can still run afterwards.
 */
public final class SimulatedOwner implements PageStore {

  public final Map<String, byte[]> pages = new TreeMap<>();

  /** The writes and deletions until one fails, before or after its effect; negative if none does. */
  public int untilFailure = -1;

  private final Random random;
  private final int maxSize;
  private final Map<String, Version> versions = new HashMap<>();
  private final List<Runnable> work = new ArrayList<>();

  /** The first is durable, and the others may be. */
  private List<Commit> commits = new ArrayList<>(List.of(new Commit(new byte[0], 0)));

  private int opening;

  @SuppressWarnings("ArrayRecordComponent")
  private record Commit(byte[] bytes, int tag) {}

  public SimulatedOwner(Random random, int maxSize) {
    this.random = random;
    this.maxSize = maxSize;
  }

  /** Opens the durable commit. */
  public PagedRows open(long now, Consumer<LostPageException> lost) {
    int own = ++opening;
    Runnable durability = () -> {
      if (own != opening) {
        throw new IllegalStateException("the owner has crashed");
      }
      makeDurable();
    };
    Host host = new Host(
        this, new PageCache((long) maxSize * maxSize / 512), work::add, durability, maxSize);
    return new PagedRows(host, commits.getFirst().bytes(), now, lost);
  }

  public PagedRows open(long now) {
    return open(now, lost -> {
      throw lost;
    });
  }

  public void store(byte[] commit, int tag) {
    assertThat(commit.length).isLessThanOrEqualTo(maxSize);
    commits.add(new Commit(commit, tag));
  }

  public void makeDurable() {
    commits = new ArrayList<>(List.of(commits.getLast()));
  }

  /** Returns the tag of the commit that survives. */
  public int crash() {
    commits = new ArrayList<>(List.of(commits.get(random.nextInt(commits.size()))));
    return commits.getFirst().tag();
  }

  /** Runs one piece of the waiting work; false if there is none. */
  public boolean runAny() {
    boolean any = !work.isEmpty();
    if (any) {
      work.remove(random.nextInt(work.size())).run();
    }
    return any;
  }

  public void runAll() {
    while (runAny()) {
      // The condition does the work.
    }
  }

  private void change(Runnable effect) {
    boolean fails = untilFailure-- == 0;
    if (!fails || random.nextBoolean()) {
      effect.run();
    }
    if (fails) {
      throw new IllegalStateException("the store has failed");
    }
  }

  @Override
  public byte @Nullable [] read(String name) {
    return pages.get(name);
  }

  @Override
  public boolean write(String name, Version version, byte[] content) {
    if (version.precedes(versions.getOrDefault(name, Version.ONLY))) {
      return false;
    }
    change(() -> {
      versions.put(name, version);
      pages.put(name, content);
    });
    return true;
  }

  @Override
  public void delete(String name) {
    change(() -> pages.remove(name));
  }
}
