package io.supervised.engine.feature.query;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.jdbc.index.Conditions;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A sorted set of terms in the pages of a map, so that the heap has only the first term of each page, and two bytes for each term. Not thread-safe. */
final class TermPages {

  private static final int MOST_PER_PAGE = 32;
  private static final int FEWEST_PER_PAGE = 8;

  /** One key of a field of an entity. */
  record Term(int field, String key, String id) implements Comparable<Term> {
    private static final Term LOWEST = new Term(Integer.MIN_VALUE, "", "");

    @Override
    public int compareTo(Term other) {
      int byKey =
          field == other.field ? key.compareTo(other.key) : Integer.compare(field, other.field);
      return byKey == 0 ? id.compareTo(other.id) : byKey;
    }

    void writeTo(WireOutput out) {
      out.writeShort(field + 1);
      out.writeBytes(key.getBytes(ISO_8859_1));
      out.writeUTF(id);
    }

    static Term read(WireInput in) throws IOException {
      return new Term(
          in.readUnsignedShort() - 1, new String(in.readBytes(), ISO_8859_1), in.readUTF());
    }
  }

  /** The hashes of the fields and keys of its terms spare the read of a page that lacks a key. */
  @SuppressWarnings("ArrayRecordComponent") // pages are never compared
  private record Page(String key, short[] hashes) {

    int count(short hash) {
      int found = 0;
      for (short each : hashes) {
        found += each == hash ? 1 : 0;
      }
      return found;
    }
  }

  private final Map<String, byte[]> pages;
  private final String prefix;

  /** Each page, by a term that none of its terms precedes. */
  private final NavigableMap<Term, Page> byFirst = new TreeMap<>();

  private long created;

  /** Its keys in the map begin with the prefix. */
  TermPages(Map<String, byte[]> pages, String prefix) {
    this.pages = pages;
    this.prefix = prefix;
    write(Term.LOWEST, List.of());
  }

  /** Adds the terms that map to true, and removes the others. Empties the argument. */
  void apply(NavigableMap<Term, Boolean> changes) {
    while (!changes.isEmpty()) {
      Term first = requireNonNull(byFirst.floorKey(changes.lastKey()));
      Page page = requireNonNull(byFirst.get(first));
      NavigableSet<Term> terms = new TreeSet<>(read(page));
      Map<Term, Boolean> ofPage = changes.tailMap(first, true);
      ofPage.forEach((term, added) -> {
        var _ = added ? terms.add(term) : terms.remove(term);
      });
      ofPage.clear();
      if (terms.size() < FEWEST_PER_PAGE && !first.equals(Term.LOWEST)) {
        byFirst.remove(first);
        pages.remove(page.key());
        terms.forEach(term -> changes.put(term, true)); // for the page before
      } else {
        split(first, List.copyOf(terms));
      }
    }
  }

  private void split(Term first, List<Term> terms) {
    int parts = Math.max(1, Math.ceilDiv(terms.size(), MOST_PER_PAGE));
    for (int part = 0; part < parts; part++) {
      List<Term> page =
          terms.subList(part * terms.size() / parts, (part + 1) * terms.size() / parts);
      write(part == 0 ? first : page.getFirst(), page);
    }
  }

  private void write(Term first, List<Term> terms) {
    Page before = byFirst.get(first);
    Page page =
        new Page(before == null ? prefix + created++ : before.key(), new short[terms.size()]);
    for (int at = 0; at < terms.size(); at++) {
      page.hashes()[at] = hashOf(terms.get(at).field(), terms.get(at).key());
    }
    pages.put(page.key(), WireOutput.encode(out -> out.writeAll(terms, term -> term.writeTo(out))));
    byFirst.put(first, page);
  }

  private static short hashOf(int field, String key) {
    return (short) (((31 * key.hashCode() + field) * 0x9E3779B9) >>> Short.SIZE);
  }

  private List<Term> read(Page page) {
    return WireInput.decode(
        requireNonNull(pages.get(page.key())), in -> in.readList(() -> Term.read(in)));
  }

  /** The terms from one, inclusive, up to another, exclusive. It reads each page when the stream reaches it. */
  Stream<Term> between(Term from, Term to, boolean descending) {
    boolean oneKey = to.field() == from.field()
        && to.id().isEmpty()
        && to.key().equals(Conditions.after(from.key()));
    return pagesBetween(from, to, descending)
        .filter(page -> !oneKey || page.count(hashOf(from.field(), from.key())) > 0)
        .flatMap(page -> (descending ? read(page).reversed() : read(page)).stream())
        .filter(term -> term.compareTo(from) >= 0 && term.compareTo(to) < 0);
  }

  /** At least the number of terms with a key, unless these fill more than three pages. It reads none. */
  int estimate(int field, String key) {
    short hash = hashOf(field, key);
    return pagesBetween(new Term(field, key, ""), new Term(field, Conditions.after(key), ""), false)
        .limit(4)
        .mapToInt(page -> page.count(hash))
        .sum();
  }

  private Stream<Page> pagesBetween(Term from, Term to, boolean descending) {
    if (from.compareTo(to) >= 0) {
      return Stream.empty();
    }
    NavigableMap<Term, Page> range = byFirst.subMap(byFirst.floorKey(from), true, to, false);
    // The stream of a range would count its pages first.
    Iterator<Page> inOrder =
        (descending ? range.descendingMap() : range).values().iterator();
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(inOrder, Spliterator.ORDERED), false);
  }
}
