package io.supervised.tck.application;

import static java.lang.annotation.RetentionPolicy.RUNTIME;

import io.supervised.Entities;
import io.supervised.SerializationException;
import io.supervised.event.ClusterWide;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Fires and observes cluster-wide events on a test's commands. A command is a word and perhaps a text. */
@ApplicationScoped
public class Newsroom {

  /** The supertype that is observed. */
  public sealed interface News {
    String text();
  }

  public record Headline(String text) implements News {}

  /** A further qualifier. */
  @Qualifier
  @Retention(RUNTIME)
  public @interface Section {
    String value();
  }

  /** Counts the uses within one request. */
  @RequestScoped
  public static class Desk {
    private int uses;

    public int use() {
      return ++uses;
    }
  }

  private final List<String> received = new CopyOnWriteArrayList<>();

  @Inject
  @ClusterWide
  Event<Object> events;

  @Inject
  @ClusterWide
  @Section("sport")
  Event<Headline> sport;

  @Inject
  @ClusterWide
  Event<List<Headline>> digests;

  @Inject
  Entities<Reporter> reporters;

  public String perform(String command) {
    String[] words = command.split(" ", 2);
    String text = words[words.length - 1];
    try {
      switch (words[0]) {
        case "fire" -> events.fire(new Headline(text));
        case "sport" -> sport.fire(new Headline(text));
        case "digest" -> digests.fire(new ArrayList<>(List.of(new Headline(text))));
        case "unserializable" -> events.fire(Thread.currentThread());
        case "async" ->
          events.fireAsync(new Headline(text)).toCompletableFuture().join();
        case "report" -> reporters.get("one").report(text);
        case "reportAndFail" -> reporters.get("one").reportAndFail(text);
        case "reportLaterAndFail" ->
          reporters.get("one").reportLaterAndFail(text).toCompletableFuture().join();
        case "dismiss" -> reporters.delete("one");
        case "clear" -> received.clear();
        case "received" -> {
          return String.join(", ", received);
        }
        default -> throw new AssertionError("no such command: " + command);
      }
      return "done";
    } catch (SerializationException refused) {
      return "refused";
    } catch (RuntimeException failed) {
      return "failed";
    }
  }

  public void any(@Observes @ClusterWide News news, Desk desk) {
    boolean ownLoader = isVisible(Thread.currentThread().getContextClassLoader());
    received.add(desk.use() == 1 && ownLoader ? news.text() : "wrong context");
  }

  public void sport(@Observes @Priority(9_000) @ClusterWide @Section("sport") Headline headline) {
    received.add("sport:" + headline.text());
  }

  public void politics(@Observes @ClusterWide @Section("politics") Headline headline) {
    received.add("politics:" + headline.text());
  }

  public void digest(@Observes @ClusterWide List<Headline> headlines) {
    received.add("digest:" + headlines.get(0).text());
  }

  public void otherList(@Observes @ClusterWide List<String> texts) {
    received.add("texts:" + texts);
  }

  private static boolean isVisible(ClassLoader loader) {
    try {
      return loader.loadClass(Headline.class.getName()) == Headline.class;
    } catch (ClassNotFoundException foreign) {
      return false;
    }
  }
}
