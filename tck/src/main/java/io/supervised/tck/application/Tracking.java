package io.supervised.tck.application;

import io.supervised.Child;
import io.supervised.Entities;
import io.supervised.event.Durable;
import io.supervised.event.EventDelivery;
import io.supervised.tck.application.Newsroom.Desk;
import io.supervised.tck.application.Newsroom.Section;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;

/** Moves, watches and observes one {@link Shipment} on a test's commands. A command is a word and perhaps a place. */
@ApplicationScoped
public class Tracking {

  public record Arrived(String place) {}

  private final List<String> watched = new CopyOnWriteArrayList<>();
  private final List<String> observed = new CopyOnWriteArrayList<>();
  private final Set<String> attempted = ConcurrentHashMap.newKeySet();
  private volatile String awaited = "";

  @Inject
  Entities<Shipment> shipments;

  @Inject
  @Durable
  Event<Arrived> arrived;

  public String perform(String command) {
    String[] words = command.split(" ", 2);
    String place = words[words.length - 1];
    Child<Shipment> shipment = shipments.child("one");
    return switch (words[0]) {
      case "arrive" ->
        shipment
            .runAsync(each -> each.arrive(place))
            .handle((none, failure) -> failure == null ? "done" : failure.getMessage())
            .toCompletableFuture()
            .join();
      case "follow" -> {
        shipment.watch(Shipment::place).subscribe(new Places(watched));
        var _ = shipment
            .await(Shipment::place, place::equals, Duration.ofMinutes(5))
            .thenAccept(reached -> awaited = reached);
        yield "done";
      }
      case "fireAsync" ->
        arrived
            .fireAsync(new Arrived(place))
            .handle((event, failure) -> failure == null ? "done" : "failed")
            .toCompletableFuture()
            .join();
      case "delete" -> String.valueOf(shipments.delete("one"));
      case "watched" -> String.join(", ", watched);
      case "awaited" -> awaited;
      case "observed" -> String.join(", ", observed);
      default -> throw new IllegalArgumentException("no such command: " + command);
    };
  }

  /** Fails each event once, and recognizes its repetition by the id. */
  public void arrived(@Observes @Durable Arrived event, EventDelivery delivery, Desk desk) {
    if (attempted.add(delivery.id())) {
      throw new IllegalStateException("the first attempt fails on purpose");
    }
    observed.add(desk.use() == 1 ? event.place() : "wrong context");
  }

  public void cleared(@Observes @Priority(9_000) @Durable @Section("customs") Arrived event) {
    observed.add("customs:" + event.place());
  }

  private record Places(List<String> seen) implements Flow.Subscriber<String> {

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(String place) {
      seen.add(place);
    }

    @Override
    public void onError(Throwable failure) {
      seen.add(failure.getClass().getSimpleName());
    }

    @Override
    public void onComplete() {
      seen.add("completed");
    }
  }
}
