package hello.live;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Poll.class, PollFeed.class})
class PollFeedTest {

  @Test
  void the_wait_ends_with_the_second_vote(TestCluster cluster) throws Exception {
    Poll poll = cluster.node(0).supervisor().entities(Poll.class).get("tea");
    PollFeed feed = cluster.node(0).get(PollFeed.class);
    poll.vote("request-1", true);

    var twoVotes = feed.awaitVotes("tea", 2).toCompletableFuture();
    assertFalse(twoVotes.isDone());

    poll.vote("request-2", false);
    assertEquals(new Poll.Result(1, 1), twoVotes.get(30, SECONDS));
  }
}
