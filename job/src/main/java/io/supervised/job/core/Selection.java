package io.supervised.job.core;

import io.supervised.job.rows.Rows;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which job a worker may start next. The highest priority goes first, and its lanes take turns in the order of their keys.
 * A refusal that ends by itself sets {@link #retryAt}.
 */
final class Selection {

  /** From this many losses, a job may be what kills its nodes. */
  private static final int LOSSES_OF_SUSPECT = 2;

  /** How long a job waits for another node with room, rather than returning to the one on which it has failed. */
  private static final long PREFERENCE = 10_000_000;

  private static final int MOST_SKIPS_IN_LANE = 1_000;

  private enum Choice {
    TAKE,
    SKIP_JOB,
    SKIP_LANE
  }

  private final QueueState state;
  private final Workers workers;
  private final JobTable jobs;

  /** For each priority, the key at which the lane with the next turn begins. */
  private final String[] turns = IntStream.range(0, Request.Place.PRIORITIES)
      .mapToObj(Keys::ofPriority)
      .toArray(String[]::new);

  /** When a worker that was refused in this turn may get a job although nothing else happens. */
  long retryAt = Header.NEVER;

  Selection(QueueState state, Workers workers, JobTable jobs) {
    this.state = state;
    this.workers = workers;
    this.jobs = jobs;
  }

  static boolean isSuspect(JobRow job) {
    return job.losses >= LOSSES_OF_SUSPECT;
  }

  /** How many attempts a worker may run at once. It gets no more than its share, or it would keep all slots for itself. */
  int slotsFor(Worker worker) {
    if (worker.limits == null) {
      return 0;
    }
    long concurrency = workers.lowest(Limits::concurrency);
    long takers = workers
        .takers()
        .filter(taker -> taker.equals(worker) || !isBroken(taker))
        .count();
    long taken = workers.all().stream().mapToLong(each -> each.slots).sum() - worker.slots;
    long slots = Math.min(Math.ceilDiv(concurrency, takers), concurrency - taken);
    return Math.clamp(slots, 0, isBroken(worker) ? 1 : worker.limits.perNode());
  }

  /** If all nodes keep failing, the cause lies in the jobs or in what they call. */
  private boolean isBroken(Worker worker) {
    return worker.keepsFailing() && workers.takers().anyMatch(other -> !other.keepsFailing());
  }

  boolean allowsGrantsAhead(Worker worker) {
    return period() == 0 && !isBroken(worker);
  }

  /** The longest of a rate; 0 if there is none. */
  long period() {
    long longest = 0;
    for (Worker worker : workers.all()) {
      longest = Math.max(longest, worker.limits == null ? 0 : worker.limits.period());
    }
    return longest;
  }

  /** When all rates allow a start. */
  long nextStart() {
    return period() == 0
        ? 0
        : workers
            .limits()
            .filter(limits -> limits.starts() > 0)
            .mapToLong(limits -> state.header.rate.nextStart(limits, workers.pendingStarts()))
            .max()
            .orElse(0);
  }

  /** Null if none can start; {@code ahead} tells that it would wait at the worker. */
  @Nullable
  JobRow next(Worker worker, boolean ahead) {
    if (state.header.paused || state.header.counts[Status.WAITING.code] == 0) {
      return null;
    }
    Search search = new Search(worker, ahead);
    JobRow job = null;
    for (int priority = 0; job == null && priority < turns.length; priority++) {
      String all = Keys.ofPriority(priority);
      job = search.between(turns[priority], Keys.endOf(all));
      job = job == null ? search.between(all, turns[priority]) : job;
    }
    long start = job == null ? 0 : Math.max(nextStart(), isBroken(worker) ? worker.nextProbe() : 0);
    return isReached(start) ? job : null;
  }

  private boolean isReached(long time) {
    retryAt = time > state.now ? Math.min(retryAt, time) : retryAt;
    return time <= state.now;
  }

  /** Lets the other lanes go first. */
  void served(JobRow job) {
    turns[job.priority] = Keys.endOfLane(Keys.inLane(job));
  }

  private final class Search {
    private final Worker worker;
    private final boolean ahead;
    private final int perKey = workers.lowest(Limits::perKey);
    private final boolean serial = workers.lowest(Limits::concurrency) == 1;

    Search(Worker worker, boolean ahead) {
      this.worker = worker;
      this.ahead = ahead;
    }

    @Nullable
    JobRow between(String from, String to) {
      int skips = 0;
      for (Rows.Row place = state.rows.first(from, to); place != null; ) {
        String key = Keys.keyIn(place.key());
        Choice choice = Choice.SKIP_LANE;
        if (key.equals(Request.Place.NO_KEY) || workers.permitsFor(key) < perKey) {
          JobRow job = jobs.get(Keys.lastNumberIn(place.key()));
          choice = choose(job);
          if (choice == Choice.TAKE) {
            return job;
          }
        }
        skips = choice == Choice.SKIP_JOB && skips < MOST_SKIPS_IN_LANE ? skips + 1 : 0;
        place =
            state.rows.first(skips > 0 ? Rows.after(place.key()) : Keys.endOfLane(place.key()), to);
      }
      return null;
    }

    /** Only where one job runs at a time does the order of a lane show, and then no job may pass another. */
    private Choice choose(JobRow job) {
      boolean ordered =
          serial || job.chained || (perKey == 1 && !job.key.equals(Request.Place.NO_KEY));
      if (BatchSweep.cancels(state, job)
          || (job.lifetime != 0 && job.since + job.lifetime <= state.now)
          || (job.chained && workers.permitsFor(job.key) > 0)
          || (ordered && job.since >= Math.min(state.overdueFrom, state.header.adoptedUpTo))) {
        return Choice.SKIP_LANE;
      } else if (isSuspect(job) ? mayTry() : !avoids(job)) {
        return Choice.TAKE;
      }
      return ordered ? Choice.SKIP_LANE : Choice.SKIP_JOB;
    }

    private boolean mayTry() {
      return !ahead && worker.permits.values().stream().noneMatch(permit -> permit.onTrial);
    }

    private boolean avoids(JobRow job) {
      return worker.name.equals(job.node)
          && (isBroken(worker)
              || (workers.takers().anyMatch(this::isAlternative)
                  && !isReached(job.since + PREFERENCE)));
    }

    private boolean isAlternative(Worker other) {
      return !other.equals(worker) && !isBroken(other) && other.permits.size() < slotsFor(other);
    }
  }
}
