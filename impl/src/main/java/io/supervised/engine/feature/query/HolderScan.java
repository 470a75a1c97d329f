package io.supervised.engine.feature.query;

import io.supervised.SerializationException;
import io.supervised.StateUnavailableException;
import io.supervised.engine.base.limit.Threshold;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.index.Selection.Window;
import io.supervised.engine.jdbc.index.QueryLog;
import io.supervised.engine.jdbc.index.Selections;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.HolderMatches;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.command.RegistrarClient.RegistrarCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks the holders of all segments for their part of a result: node by node while that is quick, and otherwise several segments
 * at a time. Once it has enough matches, it asks the remaining segments only for better ones. Used for one query.
 */
final class HolderScan {
  private static final int CONCURRENT_SEGMENTS = 16;

  /** For an aggregate, a segment sends its matches in portions, by their ids. */
  private static final int PORTION = 2_048;

  private final Selection selection;
  private final @Nullable Aggregate aggregate;
  private final RegistrarClient registrars;
  private final BooleanSupplier obsolete;
  private final FirstMatches first;
  private final Deque<Request> asked = new ArrayDeque<>();
  private long end;

  /** Begins at one for a page, because each segment that is asked before the first reply may send a whole page. */
  private int concurrency;

  private record Request(int segment, Selection part, Future<SegmentMatches> reply) {}

  HolderScan(
      Selection selection,
      @Nullable Aggregate aggregate,
      RegistrarClient registrars,
      BooleanSupplier obsolete) {
    this.selection = selection;
    this.aggregate = aggregate;
    this.registrars = registrars;
    this.obsolete = obsolete;
    this.first = new FirstMatches(selection);
    this.concurrency = selection.window().limit() == 0 ? CONCURRENT_SEGMENTS : 1;
  }

  /**
   * Blocks, at most until the deadline.
   *
   * @param byNode whether a holder can answer for several segments
   * @return empty if the scan has become obsolete before its last reply
   */
  Optional<SegmentMatches> run(int segments, Duration deadline, boolean byNode) {
    end = System.nanoTime() + CallOptions.nanos(deadline);
    BitSet left = new BitSet();
    left.set(0, segments);
    try {
      if (byNode && aggregate == null) {
        askNodes(left);
      }
      for (int segment = left.nextSetBit(0); segment >= 0 || !asked.isEmpty(); ) {
        if (obsolete.getAsBoolean()) {
          return Optional.empty();
        } else if (segment >= 0 && asked.size() < concurrency) {
          ask(segment, nextPart());
          segment = left.nextSetBit(segment + 1);
        } else {
          await(asked.remove());
        }
      }
      return Optional.of(first.result());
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

  /** Clears the segments that have answered. */
  private void askNodes(BitSet left)
      throws InterruptedException, ExecutionException, TimeoutException {
    for (boolean quick = true; quick && !left.isEmpty(); ) {
      int segment = left.nextSetBit(0);
      Selection part = first.next();
      byte[] wanted = left.toByteArray();
      HolderMatches held = Waits.get(
          send(segment, registrar -> registrar.selectHeld(part, wanted), _ -> false),
          end - System.nanoTime(),
          TimeUnit.NANOSECONDS);
      first.add(held.matches());
      left.andNot(BitSet.valueOf(held.segments()));
      quick = held.complete() && !left.get(segment);
    }
  }

  private Selection nextPart() {
    return aggregate == null
        ? first.next()
        : Selections.within(selection, new Window(null, null, Threshold.SCAN_PORTION.or(PORTION)));
  }

  private void ask(int segment, Selection part) {
    asked.add(new Request(
        segment,
        part,
        send(
            segment,
            registrar -> registrar.select(part),
            matches -> matches.reply().isUnsettled())));
  }

  private <R> Future<R> send(
      int segment, Function<Registrar, CompletionStage<R>> request, Predicate<R> isUnsettled) {
    return registrars
        .within(Duration.ofNanos(end - System.nanoTime()))
        .send(new RegistrarCommand<>(
            "The query of segment " + segment, RegistrarNames.of(segment), request, isUnsettled));
  }

  private void await(Request request)
      throws InterruptedException, ExecutionException, TimeoutException {
    Window window = request.part().window();
    try {
      add(request, Waits.get(request.reply(), end - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException failed) {
      if (aggregate == null
          || window.limit() == 1
          || !(failed.getCause() instanceof SerializationException)) {
        throw failed;
      }
      Window smaller = new Window(window.after(), null, Math.max(1, window.limit() / 8));
      ask(request.segment(), Selections.within(request.part(), smaller));
    }
  }

  private void add(Request request, SegmentMatches matches) {
    List<Match> found = matches.first();
    Selection part = request.part();
    if (matches.reply().kind() == Kind.CONFLICT) {
      // A request names all indexed fields, so that the holder can reuse their values for the next.
      // A holder of another release may be able to supply only some.
      if (Selections.narrowed(part).equals(part)) {
        throw new StateUnavailableException(matches.reply().detail());
      }
      ask(request.segment(), Selections.narrowed(part));
      return;
    } else if (aggregate != null) {
      found.forEach(aggregate::add);
      if (matches.count() > found.size()) {
        Position last = found.get(found.size() - 1).position();
        ask(
            request.segment(),
            Selections.within(part, new Window(last, null, part.window().limit())));
      }
      return;
    }
    concurrency =
        found.isEmpty() ? CONCURRENT_SEGMENTS : Math.min(concurrency + 1, CONCURRENT_SEGMENTS);
    first.add(matches);
  }
}
