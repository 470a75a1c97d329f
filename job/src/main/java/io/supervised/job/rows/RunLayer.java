package io.supervised.job.rows;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads one {@link Run}. A read throws {@link LostPageException} if it needs such a page. Thread-safe. */
final class RunLayer implements Layer {

  /** A page with the keys that it covers. */
  private record Place(Page page, KeyRange keys) {}

  private final Run run;
  private final PageStore store;
  private final PageCache cache;

  RunLayer(Run run, PageStore store, PageCache cache) {
    this.run = run;
    this.store = store;
    this.cache = cache;
  }

  Run run() {
    return run;
  }

  /** The same run for one long scan, which must not displace the pages of other reads. */
  RunLayer uncached() {
    return new RunLayer(run, store, new PageCache(1 << 20));
  }

  private @Nullable Page read(int number) {
    String name = run.pageName(number);
    return Page.decode(name, store.read(name));
  }

  private Place load(int number, KeyRange keys) {
    PageCache.Key key = new PageCache.Key(this, number);
    Page page = cache.find(key);
    if (page == null) {
      page = read(number);
      if (page == null) {
        throw new LostPageException(run.pageName(number), keys);
      }
      cache.add(key, page);
    }
    return new Place(page, keys);
  }

  private Place root() {
    return load(run.pages() - 1, KeyRange.ALL);
  }

  private Place child(Place parent, int at) {
    List<Change> entries = parent.page().entries();
    return load(
        PageEntry.numberIn(requireNonNull(entries.get(at).value())),
        new KeyRange(
            entries.get(at).key(),
            at + 1 < entries.size() ? entries.get(at + 1).key() : parent.keys().to()));
  }

  @Override
  public @Nullable Change find(String key) {
    for (Place place = root(); ; ) {
      int at = place.page().floor(key);
      if (at < 0) {
        return null;
      }
      Change entry = place.page().entries().get(at);
      if (place.page().height() == 0) {
        return entry.key().equals(key) ? entry : null;
      } else if (!PageEntry.mayHave(requireNonNull(entry.value()), key)) {
        return null;
      }
      place = child(place, at);
    }
  }

  @Override
  public Iterator<Change> upFrom(String key) {
    return new Cursor(root(), key, 1);
  }

  @Override
  public Iterator<Change> downFrom(String key) {
    return new Cursor(root(), key, -1);
  }

  /** Visits the rows below one page, and reads each further page only when it is reached. */
  private final class Cursor implements Iterator<Change> {
    private final Place place;
    private final String start;
    private final int step;
    private int at;
    private Iterator<Change> below = Collections.emptyIterator();

    Cursor(Place place, String start, int step) {
      this.place = place;
      this.start = start;
      this.step = step;
      Page page = place.page();
      int floor = page.floor(start);
      boolean exact = floor >= 0 && page.entries().get(floor).key().equals(start);
      if (step < 0) {
        at = exact ? floor - 1 : floor;
      } else {
        at = exact || page.height() > 0 ? Math.max(0, floor) : floor + 1;
      }
    }

    private boolean hasEntry() {
      return at >= 0 && at < place.page().entries().size();
    }

    @Override
    public boolean hasNext() {
      if (place.page().height() == 0) {
        return hasEntry();
      }
      for (; !below.hasNext() && hasEntry(); at += step) {
        below = new Cursor(child(place, at), start, step);
      }
      return below.hasNext();
    }

    @Override
    public Change next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      } else if (place.page().height() > 0) {
        return below.next();
      }
      at += step;
      return place.page().entries().get(at - step);
    }
  }

  /** The rows of the readable pages, which it finds without the index. It reports the keys that the others may have had. */
  Iterator<Change> salvage(Consumer<KeyRange> lost) {
    return new Iterator<>() {
      private int number;
      private String last = "";
      private Iterator<Change> rows = Collections.emptyIterator();

      @Override
      public boolean hasNext() {
        boolean missing = false;
        while (!rows.hasNext() && number < run.pages()) {
          Page page = read(number++);
          missing |= page == null;
          if (page != null && page.height() == 0) {
            if (missing) {
              lost.accept(new KeyRange(last, page.entries().getFirst().key()));
            }
            missing = false;
            rows = page.entries().iterator();
            last = Rows.after(page.entries().getLast().key());
          }
        }
        if (missing) {
          lost.accept(new KeyRange(last, KeyRange.ALL.to()));
        }
        return rows.hasNext();
      }

      @Override
      public Change next() {
        var _ = hasNext();
        return rows.next();
      }
    };
  }
}
