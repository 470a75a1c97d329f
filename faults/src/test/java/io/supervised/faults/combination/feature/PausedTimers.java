package io.supervised.faults.combination.feature;

import static io.supervised.faults.combination.run.Timing.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.inject.Inject;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Each client pauses and resumes the timer of its own entity. No activation runs it during an acknowledged pause. */
public final class PausedTimers implements Feature {

  /** The reading at the start of the pause, by client. */
  private final Map<String, Reading> paused = new ConcurrentHashMap<>();

  /** The runs of one activation. */
  public record Reading(String activation, int polls) {

    /** Omits the runs of the activations in between. */
    int pollsSince(Reading earlier) {
      return activation.equals(earlier.activation) ? polls - earlier.polls : polls;
    }
  }

  @SupervisedEntity
  public static class Meter {
    @Inject
    ChildContext self;

    @Keep
    boolean wasRead;

    transient int polls; // not kept, so that no run needs the store

    @Every("50ms")
    void poll() {
      polls++;
    }

    public Reading read() {
      wasRead = true;
      return new Reading(self.token().toString(), polls);
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Meter.class);
  }

  @Override
  public void operate(Client client) {
    Reading now = read(client);
    Reading before = paused.get(client.name());
    if (before == null) {
      patiently("a run of the timer").until(() -> read(client).pollsSince(now) > 0);
      command(client, "pause-job");
      paused.put(client.name(), read(client));
      return;
    }
    assertThat(now.pollsSince(before))
        .as("the runs of meter/%s, which was paused at %s", client.name(), before)
        .isZero();
    if (client.random().nextInt(4) == 0) {
      paused.remove(client.name());
      command(client, "resume-job");
    }
  }

  private static Reading read(Client client) {
    return client.ask(
        "reads meter/" + client.name(),
        bank -> bank.entities(Meter.class).get(client.name()).read());
  }

  /** Both commands are safe to repeat. */
  private static void command(Client client, String command) {
    String child = "meter/" + client.name();
    PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
    patiently("the confirmation of " + command)
        .until(() -> client.ask(command + " " + child, bank -> {
          String url = "--url=" + bank.bean(ClusterSupervisor.class).adminUrl().orElseThrow();
          return CommandRunner.run(
                  false,
                  ignored,
                  ignored,
                  command,
                  child,
                  "poll",
                  url,
                  "--token=" + BackupCluster.TOKEN)
              == 0;
        }));
  }
}
