package io.supervised.examples.quickstart;

import io.supervised.ChildContext;
import io.supervised.Run;
import io.supervised.Supervised;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * Counts the lines, words and bytes of one file. {@code supervised.bean.fileTally.instances} is set
 * to the number of files, which creates {@code fileTally-0}, {@code fileTally-1} and so on.
 */
@Supervised
public class FileTally {

  static final int SLICES = 64;

  @Inject
  ChildContext self;

  @Inject
  Work work;

  @Inject
  Reporter reporter;

  @PostConstruct
  void begin() {
    reporter.begun(self);
  }

  /**
   * Runs on a dedicated thread. When the child moves, the loop is interrupted and starts again on
   * the new node.
   */
  @Run
  void tally() throws IOException, InterruptedException {
    Path file = work.file(self.index());
    TallySlice read = TallySlice.EMPTY;
    for (int slice = 0; slice < SLICES; slice++) {
      read = read.then(TallySlice.read(file, slice, SLICES));
      reporter.progress(self, slice + 1);
      work.pause();
    }
    reporter.tallied(self, read.tally());
    new CountDownLatch(1).await(); // block until stopped; returning would restart the child
  }

  @PreDestroy
  void end() {
    reporter.ended(self);
  }
}
