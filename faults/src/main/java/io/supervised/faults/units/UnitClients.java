package io.supervised.faults.units;

import static java.util.Objects.requireNonNull;

import io.supervised.Entities;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.UnitAbortedException;
import io.supervised.faults.app.AppCommands;
import io.supervised.faults.units.Transaction.Step;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** The clients of one node, which record a {@link UnitHistory}. */
@Singleton
class UnitClients implements AppCommands {

  private static final int CLIENTS = 3;
  private static final int LISTS = 6;
  private static final int ACCOUNTS = 5;
  private static final int MAX_PAUSE_NANOS = 40_000_000;
  private static final long IDS_PER_RECORDING = 1_000_000;

  /** After this time a new list replaces the oldest, so that lists stay short and units keep creating entities. */
  private static final long LIST_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** An entity that takes longer to answer after the faults is still locked. */
  private static final Duration UNLOCK = Duration.ofMinutes(2);

  @Inject
  Entities<Journal> journals;

  @Inject
  Teller teller;

  private @Nullable Recording recording;

  /** Whether the process is about to shut down. Its clients continue until the container refuses them. */
  private volatile boolean leaving;

  @Override
  public String execute(List<String> words) throws Exception {
    switch (words.get(0)) {
      case "start" ->
        recording = new Recording(
                Path.of(words.get(1)),
                Integer.parseInt(words.get(2)),
                Boolean.parseBoolean(words.get(4)))
            .start(Long.parseLong(words.get(3)));
      case "await" -> requireNonNull(recording).await(Integer.parseInt(words.get(1)));
      case "leave" -> leaving = true;
      case "stop" -> requireNonNull(recording).stop();
      case "finish" -> requireNonNull(recording).finish(words.subList(1, words.size()));
      default -> throw new IllegalArgumentException("Unknown command " + words);
    }
    return "done";
  }

  /** The part of one process in one history. */
  private final class Recording {
    private final String prefix;
    private final boolean units;
    private final AtomicLong ids;
    private final AtomicLong turns = new AtomicLong();
    private final Semaphore successes = new Semaphore(0);
    private final List<Thread> clients = new ArrayList<>();

    /** Unbuffered, so that the lines survive a kill; open until the process ends. */
    private final OutputStream file;

    private volatile boolean stopped;

    /** Without {@code units}, the same steps are ordinary calls. */
    Recording(Path folder, int number, boolean units) throws IOException {
      this.prefix = folder.getFileName() + "-";
      this.units = units;
      this.ids = new AtomicLong(number * IDS_PER_RECORDING);
      this.file = new FileOutputStream(folder.resolve(number + ".history").toFile());
    }

    Recording start(long seed) {
      Random seeds = new Random(seed);
      for (int client = 0; client < CLIENTS; client++) {
        Random random = new Random(seeds.nextLong());
        Thread thread = new Thread(() -> work(random), "client");
        thread.setDaemon(true);
        thread.start();
        clients.add(thread);
      }
      return this;
    }

    void await(int count) throws InterruptedException {
      successes.drainPermits();
      successes.acquire(count);
    }

    void stop() throws InterruptedException {
      stopped = true;
      for (Thread client : clients) {
        client.join();
      }
    }

    /** Reads each entity with an ordinary call, which waits for any lock, and deletes it, which waits for any decision. */
    void finish(List<String> lists) {
      for (String list : lists) {
        long id = ids.incrementAndGet();
        write(UnitHistory.begin(id, List.of(new Step(list, false))));
        write(UnitHistory.succeeded(id, List.of(untilAnswered(list, journals.get(list)::items))));
      }
      write("total "
          + accounts()
              .mapToLong(id -> untilAnswered(id, journals.get(id)::balance))
              .sum());
      for (String id : Stream.concat(lists.stream(), accounts()).toList()) {
        var _ = untilAnswered(id, () -> journals.delete(id));
      }
    }

    private Stream<String> accounts() {
      return IntStream.range(0, ACCOUNTS).mapToObj(number -> prefix + "account" + number);
    }

    private void work(Random random) {
      while (!stopped) {
        try {
          switch (random.nextInt(16)) {
            case 0 ->
              write("total "
                  + inUnit(() -> accounts()
                      .mapToLong(id -> random.nextInt(4) == 0
                          ? journals.get(id).balance()
                          : Journal.Content.of(journals, id).balance())
                      .sum()));
            case 1, 2, 3, 4 -> transfer(random);
            default -> useLists(random);
          }
          successes.release();
        } catch (NotExecutedException
            | UnitAbortedException
            | OutcomeUnknownException
            | Journal.Rejected expected) {
          // The history has a failure if it is certain, and the total must hold in any case.
        } catch (RuntimeException unexpected) {
          if (leaving) {
            return;
          }
          unexpected.printStackTrace(System.err);
          write("error " + unexpected.toString().replace('\n', ' '));
        }
        LockSupport.parkNanos(random.nextInt(MAX_PAUSE_NANOS)); // varies the overlaps
      }
    }

    /** Every other unit runs once. */
    @SuppressWarnings("unchecked") // it is the result of the work
    private <T> T inUnit(Supplier<T> work) {
      if (!units) {
        return work.get();
      } else if (turns.incrementAndGet() % 2 == 0) {
        return teller.once(work);
      }
      Teller.WORK.set(work);
      return (T) teller.repeatedly();
    }

    private void transfer(Random random) {
      List<String> pair = draw(accounts(), 2, random);
      Journal payer = journals.get(pair.get(0));
      long cents = 1L + random.nextInt(1_000);
      if (units && random.nextBoolean()) {
        payer.transfer(pair.get(1), cents);
      } else {
        var _ = inUnit(() -> {
          payer.add(-cents);
          journals.get(pair.get(1)).add(cents);
          return cents;
        });
      }
    }

    private void useLists(Random random) {
      long oldest = System.nanoTime() / LIST_NANOS;
      boolean readOnly = random.nextInt(4) == 0;
      List<Step> steps = draw(
              IntStream.range(0, LISTS).mapToObj(age -> prefix + (oldest + age)),
              1 + random.nextInt(3),
              random)
          .stream()
          .map(list -> new Step(list, !readOnly && random.nextInt(4) != 0))
          .toList();
      // Frequent without units, so that even a short negative control fails.
      boolean rejects = steps.size() > 1 && random.nextInt(units ? 10 : 2) == 0;
      long id = ids.incrementAndGet();
      write(UnitHistory.begin(id, steps));
      try {
        write(UnitHistory.succeeded(id, perform(id, steps, rejects, random.nextInt(3))));
      } catch (NotExecutedException | UnitAbortedException | Journal.Rejected failed) {
        write(UnitHistory.failed(id));
        throw failed;
      }
    }

    private List<List<Long>> perform(long id, List<Step> steps, boolean rejects, int way) {
      Journal first = journals.get(steps.get(0).journal());
      if (steps.size() == 1) {
        return oneByOne(id, steps, rejects);
      } else if (units && way == 0) {
        return id % 2 == 0
            ? first.coordinate(id, steps, rejects)
            : first.coordinateOnce(id, steps, rejects);
      } else if (units && way == 1) {
        return inUnit(() -> first.perform(id, steps, rejects));
      }
      return inUnit(() -> oneByOne(id, steps, rejects));
    }

    private List<List<Long>> oneByOne(long id, List<Step> steps, boolean rejects) {
      List<List<Long>> seen = new ArrayList<>();
      for (Step step : steps) {
        Journal journal = journals.get(step.journal());
        // A single step runs without a unit, where a read can lag behind a commit.
        if (steps.size() > 1 && id % 2 == 0) {
          seen.add(Journal.Content.of(journals, step.journal()).items());
          if (step.appends()) {
            var _ = journal.append(id);
          }
        } else {
          seen.add(step.appends() ? journal.append(id) : journal.items());
        }
      }
      if (rejects) {
        throw new Journal.Rejected();
      }
      return seen;
    }

    private synchronized void write(String line) {
      try {
        file.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  private static <T> T untilAnswered(String id, Callable<T> request) {
    return Awaitility.await("the answer of " + id)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsMatching(thrown ->
            thrown instanceof NotExecutedException || thrown instanceof OutcomeUnknownException)
        .atMost(UNLOCK)
        .until(request, any -> true);
  }

  private static List<String> draw(Stream<String> ids, int count, Random random) {
    List<String> shuffled = new ArrayList<>(ids.toList());
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, count);
  }
}
