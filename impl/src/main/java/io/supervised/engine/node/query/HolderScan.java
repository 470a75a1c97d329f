package io.supervised.engine.node.query;

import io.supervised.SerializationException;
import io.supervised.StateUnavailableException;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.QueryLog;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.index.Selection.Window;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.command.RegistrarClient.RegistrarCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks the holders of all segments for their part of a result, several at a time. Once it has enough matches, it asks the remaining segments only
 * for better ones. Used for one query.
 */
final class HolderScan {
  private static final int CONCURRENT_SEGMENTS = 16;

  private final Selection selection;
  private final RegistrarClient registrars;
  private final TreeMap<Position, Match> first;
  private long count;

  /** Begins at one for a page, because each segment that is asked before the first reply may send a whole page. */
  private int concurrency;

  HolderScan(Selection selection, RegistrarClient registrars) {
    this.selection = selection;
    this.registrars = registrars;
    this.first = new TreeMap<>(selection.order()::compare);
    this.concurrency = selection.window().limit() == 0 ? CONCURRENT_SEGMENTS : 1;
  }

  /** Blocks, at most until the deadline. */
  SegmentMatches run(int segments, Duration deadline) {
    long end = System.nanoTime() + CallOptions.nanos(deadline);
    Deque<Future<SegmentMatches>> asked = new ArrayDeque<>();
    try {
      for (int segment = 0; segment < segments || !asked.isEmpty(); ) {
        if (segment < segments && asked.size() < concurrency) {
          asked.add(ask(segment++, Duration.ofNanos(end - System.nanoTime())));
        } else {
          add(asked.remove().get(end - System.nanoTime(), TimeUnit.NANOSECONDS));
        }
      }
      return SegmentMatches.of(List.copyOf(first.values()), count);
    } catch (InterruptedException | ExecutionException | TimeoutException failed) {
      if (failed instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      } else if (failed.getCause() instanceof SerializationException tooLarge) {
        throw tooLarge;
      }
      throw QueryLog.LOG.incomplete(
          selection.prefix(), Durations.format(deadline), failed.getCause());
    }
  }

  private Future<SegmentMatches> ask(int segment, Duration left) {
    Window window = selection.window();
    Selection request = first.isEmpty() || first.size() < window.limit()
        ? selection
        : selection.within(new Window(window.after(), first.lastKey(), window.limit()));
    return registrars
        .within(left)
        .send(new RegistrarCommand<>(
            "The query of segment " + segment,
            RegistrarNames.of(segment),
            registrar -> registrar.select(request),
            matches -> ChildOperations.isUnsettled(matches.reply())));
  }

  private void add(SegmentMatches matches) {
    if (matches.reply().kind() == Kind.CONFLICT) {
      throw new StateUnavailableException(matches.reply().detail());
    }
    count += matches.count();
    concurrency = matches.first().isEmpty()
        ? CONCURRENT_SEGMENTS
        : Math.min(concurrency + 1, CONCURRENT_SEGMENTS);
    matches.first().forEach(match -> first.put(match.position(), match));
    while (first.size() > selection.window().limit()) {
      first.pollLastEntry();
    }
  }
}
