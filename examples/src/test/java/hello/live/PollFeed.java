package hello.live;

import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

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
}
