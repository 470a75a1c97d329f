package io.supervised.engine.feature.query;

import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.index.Selection.Window;
import io.supervised.engine.jdbc.index.Selections;
import io.supervised.engine.segment.SegmentMatches;
import java.util.List;
import java.util.TreeMap;

/** Combines the parts of a result, and narrows the request for each further part. Not thread-safe. */
final class FirstMatches {

  private final Selection selection;
  private final TreeMap<Position, Match> first;
  private long count;

  FirstMatches(Selection selection) {
    this.selection = selection;
    this.first = new TreeMap<>(Selections.comparator(selection));
  }

  /** Once the page is full, it asks only for better matches. */
  Selection next() {
    Window window = selection.window();
    return first.isEmpty() || first.size() < window.limit()
        ? selection
        : Selections.within(selection, new Window(window.after(), first.lastKey(), window.limit()));
  }

  void add(SegmentMatches part) {
    count += part.count();
    part.first().forEach(match -> first.put(match.position(), match));
    while (first.size() > selection.window().limit()) {
      first.pollLastEntry();
    }
  }

  SegmentMatches result() {
    return SegmentMatches.of(List.copyOf(first.values()), count);
  }
}
