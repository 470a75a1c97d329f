package hello.live;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Poll.class, PollFeed.class})
class PollFeedTest {

  @Test
  void a_browser_gets_the_result_and_then_its_changes(TestCluster cluster) throws Exception {
    Poll poll = cluster.node(0).supervisor().entities(Poll.class).get("tea");
    PollFeed feed = cluster.node(0).get(PollFeed.class);
    poll.vote("request-1", true);

    BlockingQueue<Poll.Result> browser = new LinkedBlockingQueue<>();
    var stream = feed.follow("tea", result -> completedStage(browser.add(result)));
    var twoVotes = feed.awaitVotes("tea", 2).toCompletableFuture();
    assertEquals(new Poll.Result(1, 0), browser.poll(30, SECONDS));

    poll.vote("request-2", false);
    assertEquals(new Poll.Result(1, 1), browser.poll(30, SECONDS));
    assertEquals(new Poll.Result(1, 1), twoVotes.get(30, SECONDS));
    assertFalse(stream.isDone());
  }
}
