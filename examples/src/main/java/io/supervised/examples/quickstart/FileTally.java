package io.supervised.examples.quickstart;

import io.supervised.AfterRestore;
import io.supervised.ChildContext;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.Supervised;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.io.IOException;

/**
 * Counts the lines, words and bytes of one file, one slice at a time. After a failover or a move,
 * the next instance continues from the {@code @Keep} fields.
 *
 * <p>{@code supervised.bean.fileTally.instances} is set to the number of files, which creates
 * {@code fileTally-0}, {@code fileTally-1} and so on.
 */
@Supervised
public class FileTally {

  static final int SLICES = 24;

  @Inject
  ChildContext self;

  @Inject
  Work work;

  @Inject
  Reporter reporter;

  @Keep
  private int slices;

  @Keep
  private TallySlice read = TallySlice.EMPTY;

  /** Not kept, so that each activation reports the result. */
  private transient boolean reported;

  @PostConstruct
  void begin() {
    reporter.begun(self);
  }

  @AfterRestore
  void resume() {
    reporter.saved(self, slices, read.tally());
  }

  /** A run begins only after the previous one is replicated, so it first reports that state. */
  @Every("${" + Work.PACE + "}ms")
  void readSlice() throws IOException {
    if (reported) {
      return;
    }
    reporter.saved(self, slices, read.tally());
    if (slices < SLICES) {
      read = read.then(TallySlice.read(work.file(self.index()), slices, SLICES));
      slices++;
    } else {
      reporter.tallied(self, read.tally());
      reported = true;
    }
  }

  @PreDestroy
  void end() {
    reporter.ended(self);
  }
}
