package io.supervised.engine.segment;

import io.supervised.engine.codec.index.Match;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.List;

/**
 * The part of a query's result that one segment has.
 *
 * @param reply done, unsettled, or a conflict with the reason why an entity cannot be read
 * @param first the first matches, up to the limit
 * @param count the number of all matches; with a limit, it may stop at one more than that
 */
public record SegmentMatches(Reply reply, List<Match> first, long count) {
  public static final SegmentMatches UNSETTLED = new SegmentMatches(Reply.UNSETTLED, List.of(), 0);

  public static SegmentMatches of(List<Match> first, long count) {
    return new SegmentMatches(Reply.DONE, first, count);
  }

  public static SegmentMatches unreadable(String reason) {
    return new SegmentMatches(new Reply(Kind.CONFLICT, reason), List.of(), 0);
  }
}
