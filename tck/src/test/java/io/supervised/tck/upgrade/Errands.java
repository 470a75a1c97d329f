package io.supervised.tck.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.supervised.Callback;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.job.JobContext;
import io.supervised.job.JobFailure;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import io.supervised.job.Jobs;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An application with jobs, which runs on both releases. Its nodes share a folder with the test. */
final class Errands {

  /** The setting with that folder. */
  static final String FOLDER = "app.folder";

  /** The setting of a node that dies when it begins the job {@link #FIRST_IN_LINE}. */
  static final String DIES = "app.dies";

  static final String FIRST_IN_LINE = "line-0";

  /** An input whose job runs until the folder has a file of this name. */
  static final String BLOCKS = "blocks";

  /** An input whose job fails while that file is missing. */
  static final String FAILS = "fails";

  private Errands() {}

  /** A single unbuffered write survives a kill. */
  static void append(String file, String... words) {
    try (OutputStream log = new FileOutputStream(file(file).toFile(), true)) {
      log.write((String.join(" ", words) + "\n").getBytes(UTF_8));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static Path file(String name) {
    return Path.of(System.getProperty(FOLDER), name);
  }

  static String node() {
    return System.getProperty("supervised.node.name");
  }

  /** No two attempts have the same result. */
  private static String attempt(String input, JobContext job) {
    String result = job.idempotencyKey() + "/" + job.fence();
    append("attempts", job.id(), node(), result);
    if (job.id().equals(FIRST_IN_LINE) && Boolean.getBoolean(DIES)) {
      Runtime.getRuntime().halt(137);
    } else if (input.equals(BLOCKS)) {
      await()
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .forever()
          .until(() -> Files.exists(file(BLOCKS)) || Thread.currentThread().isInterrupted());
      if (!Files.exists(file(BLOCKS))) {
        throw new IllegalStateException("interrupted");
      }
    } else if (input.equals(FAILS) && !Files.exists(file(BLOCKS))) {
      throw new JobFailure("no paper");
    }
    return result;
  }

  @JobQueue(name = "errands", perKey = 1, perNode = 8)
  static class Errand implements JobHandler<String, String> {
    @Override
    public String run(String input, JobContext job) {
      return attempt(input, job);
    }
  }

  /** Its queue is paused. */
  @JobQueue(name = "held")
  static class Held implements JobHandler<String, String> {
    @Override
    public String run(String input, JobContext job) {
      return attempt(input, job);
    }
  }

  /** Submits jobs, and hears of their ends. */
  @SupervisedEntity(name = "clerk")
  public static class Clerk {
    @Inject
    Desk desk;

    @Keep
    List<String> heard = new ArrayList<>();

    @Keep
    int orders;

    public void order(String id, String key) {
      count();
      desk.submit(id, key);
    }

    public void count() {
      orders++;
    }

    @Receive
    void hear(String id) {
      heard.add(id);
    }

    public String heard() {
      return String.join(" ", heard);
    }
  }

  @ApplicationScoped
  public static class Desk {
    @Inject
    Jobs jobs;

    @Inject
    Entities<Clerk> clerks;

    public Callback callback(String message) {
      return new Callback(clerks.child("listener"), message);
    }

    public void submit(String id, String key) {
      jobs.of(Errand.class).forKey(key).submit(id, id).whenEnded(callback(id));
    }

    @UnitOfWork
    public void submitInUnit(String id, String key) {
      clerks.get(key).count();
      submit(id, key);
    }
  }
}
