package hello.live;

import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

@ApplicationScoped
public class PollFeed {

  @Inject
  Entities<Poll> polls;

  /** Completes with the first result that has enough votes. */
  public CompletionStage<Poll.Result> awaitVotes(String poll, int votes) {
    return polls
        .child(poll)
        .await(Poll::result, result -> result.yes() + result.no() >= votes, Duration.ofMinutes(5));
  }

  /** Sends the present result and its changes until the returned future completes. */
  public CompletableFuture<Void> follow(
      String poll, Function<Poll.Result, CompletionStage<?>> send) {
    Browser browser = new Browser(send);
    polls.child(poll).watch(Poll::result).subscribe(browser);
    return browser.ended.completeOnTimeout(null, 10, TimeUnit.MINUTES);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // each failure ends the stream
  private static final class Browser implements Flow.Subscriber<Poll.Result> {
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Function<Poll.Result, CompletionStage<?>> send;
    private Flow.Subscription subscription;

    Browser(Function<Poll.Result, CompletionStage<?>> send) {
      this.send = send;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
      subscription = given;
      ended.whenComplete((none, failure) -> given.cancel());
      given.request(1);
    }

    @Override
    public void onNext(Poll.Result result) {
      CompletableFuture.completedStage(result)
          .thenCompose(send::apply)
          .whenComplete((sent, failure) -> {
            if (failure == null) {
              subscription.request(1); // only now, so that a slow browser skips results
            } else {
              onError(failure);
            }
          });
    }

    @Override
    public void onError(Throwable failure) {
      ended.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      ended.complete(null);
    }
  }
}
