package hello.live;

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
  void a_browser_gets_the_result_and_then_its_changes(TestCluster cluster)
      throws InterruptedException {
    Poll poll = cluster.node(0).supervisor().entities(Poll.class).get("tea");
    poll.vote("request-1", true);

    BlockingQueue<Poll.Result> browser = new LinkedBlockingQueue<>();
    var stream = cluster.node(0).get(PollFeed.class).watch("tea", browser::add);
    poll.vote("request-2", false);

    assertEquals(new Poll.Result("tea", 1, 1, 0), browser.poll(10, SECONDS));
    assertEquals(new Poll.Result("tea", 2, 1, 1), browser.poll(10, SECONDS));
    assertFalse(stream.isDone());
  }
}
