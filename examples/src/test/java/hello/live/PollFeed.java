package hello.live;

import io.supervised.ClusterNode;
import io.supervised.Entities;
import io.supervised.SupervisedException;
import io.supervised.event.ClusterWide;
import io.supervised.event.NodeDown;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

@ApplicationScoped
public class PollFeed {

  @Inject
  Entities<Poll> polls;

  private final Set<Viewer> viewers = ConcurrentHashMap.newKeySet();

  /** Sends the current result and all changes until the returned future completes. */
  public CompletableFuture<Void> watch(String poll, Consumer<Poll.Result> browser) {
    Viewer viewer = new Viewer(poll, browser);
    viewers.add(viewer); // before the read, so that no change falls in between
    CompletableFuture<Void> stream = viewer
        .ended
        .completeOnTimeout(null, 1, TimeUnit.MINUTES)
        .thenRun(() -> viewers.remove(viewer));
    try {
      polls.ifExists(poll).map(Poll::result).ifPresent(viewer::show);
    } catch (SupervisedException unavailable) {
      viewer.end(); // the browser tries again
    }
    return stream;
  }

  void push(@Observes @ClusterWide Poll.Result result) {
    viewers.stream()
        .filter(viewer -> viewer.poll.equals(result.poll()))
        .forEach(viewer -> viewer.show(result));
  }

  /** The last events of a dead node may be lost, so all browsers read again. */
  void reconnectAll(@Observes @NodeDown ClusterNode node) {
    viewers.forEach(Viewer::end);
  }

  private static final class Viewer {
    final String poll;
    final Consumer<Poll.Result> browser;
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private long shown = -1;

    Viewer(String poll, Consumer<Poll.Result> browser) {
      this.poll = poll;
      this.browser = browser;
    }

    synchronized void show(Poll.Result result) {
      if (result.version() > shown) {
        shown = result.version();
        try {
          browser.accept(result);
        } catch (RuntimeException disconnected) {
          end();
        }
      }
    }

    void end() {
      ended.complete(null);
    }
  }
}
