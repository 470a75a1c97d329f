package io.supervised.faults.workflows;

import io.supervised.Entities;
import io.supervised.SupervisedException;
import io.supervised.faults.app.AppCommands;
import io.supervised.faults.workflows.Checkout.Fate;
import io.supervised.launcher.TimeFactor;
import io.supervised.workflow.History;
import io.supervised.workflow.RunNotActiveException;
import io.supervised.workflow.WorkflowRun;
import io.supervised.workflow.Workflows;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Executes a verb for a range of orders, and repeats each request that an outage has failed. */
@Singleton
class CheckoutCommands implements AppCommands {

  /** The operations that an order reaches, even while the provider does not answer. */
  private static final int EARLY_OPERATIONS = 3;

  private final ExecutorService clients = Executors.newFixedThreadPool(16);

  @Inject
  Workflows workflows;

  @Inject
  Entities<Checkout.Stock> stocks;

  @Override
  public String execute(List<String> words) {
    if (words.get(0).equals("write")) {
      return stocks
          .child("probe")
          .runAsync(stock -> stock.book(""))
          .handle((done, failure) -> failure == null ? "stored" : "refused")
          .toCompletableFuture()
          .join();
    }
    return IntStream.range(Integer.parseInt(words.get(1)), Integer.parseInt(words.get(2)))
        .mapToObj(
            number -> CompletableFuture.supplyAsync(() -> repeat(words.get(0), number), clients))
        .toList()
        .stream()
        .map(CompletableFuture::join)
        .collect(Collectors.joining(" "));
  }

  private String repeat(String verb, int number) {
    return Awaitility.await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsInstanceOf(SupervisedException.class)
        .atMost(TimeFactor.minutes(5))
        .until(
            () -> perform(verb, number),
            answer -> !answer.equals("RUNNING") && !answer.equals("STUCK"));
  }

  private String perform(String verb, int number) {
    WorkflowRun<Integer, String> run = workflows.of(Checkout.class, Integer.toString(number));
    return switch (verb) {
      case "start" -> {
        run.start(number);
        yield Fate.of(number) == Fate.WITHDRAWN ? withdraw(run, number) : "started";
      }
      case "decide" -> {
        if (Fate.of(number) == Fate.SHIPPED) {
          run.signal(Checkout.SHIPPED, "parcel", "parcel " + number);
        } else if (Fate.of(number) == Fate.CANCELLED) {
          run.cancel();
        } else if (Fate.of(number) == Fate.CONTESTED) {
          run.signal(Checkout.SHIPPED, "parcel", "parcel " + number);
          yield cancelUnlessEnded(run);
        }
        yield "decided";
      }
      case "endings" -> run.history().orElseThrow().status().name();
      case "stocks" -> String.join(" ", stocks.get(number).changes());
      default -> throw new IllegalArgumentException("Unknown command " + verb);
    };
  }

  /** Answers with the status until the run has reached its random point, so that the request is repeated. */
  private static String withdraw(WorkflowRun<?, ?> run, int number) {
    History history = run.history().orElseThrow();
    return history.operations().size() > new SplittableRandom(number).nextInt(EARLY_OPERATIONS)
        ? cancelUnlessEnded(run)
        : history.status().name();
  }

  private static String cancelUnlessEnded(WorkflowRun<?, ?> run) {
    try {
      run.cancel();
      return "cancelled";
    } catch (RunNotActiveException ended) {
      return "ended";
    }
  }
}
