package io.supervised.tck.shop.callers;

import static java.util.stream.Collectors.joining;

import io.supervised.CallDeniedException;
import io.supervised.Supervisor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tries each method of the local and the remote {@link Doorman}. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class Rights {

  @Inject
  Supervisor supervisor;

  /** Returns, for example, {@code bob user denied}. If the two nodes disagree, it returns both answers. */
  public String ofCaller() {
    return Stream.of("a", "b").map(this::on).distinct().collect(joining(" / "));
  }

  private String on(String node) {
    Doorman doorman = supervisor
        .child(Doorman.class, "doorman@" + node)
        .within(Duration.ofMinutes(1))
        .proxy();
    return doorman.name() + " " + attempt(doorman::user) + " " + attempt(doorman::manager);
  }

  private static String attempt(Supplier<String> call) {
    try {
      return call.get();
    } catch (CallDeniedException denied) {
      return "denied";
    }
  }
}
