package io.supervised.tck.application;

import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.event.ClusterWide;
import io.supervised.tck.application.Newsroom.Headline;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An entity that numbers the events that it fires. */
@SupervisedEntity
public class Reporter {

  @Inject
  @ClusterWide
  Event<Headline> headlines;

  @Keep
  private int count;

  public void report(String text) {
    headlines.fire(new Headline(text + ++count));
  }

  public void reportAndFail(String text) {
    report(text);
    throw new IllegalStateException("withdrawn");
  }

  public CompletionStage<Void> reportLaterAndFail(String text) {
    return CompletableFuture.runAsync(
        () -> {
          headlines.fire(new Headline(text));
          throw new IllegalStateException("withdrawn");
        },
        task -> new Thread(task).start());
  }
}
