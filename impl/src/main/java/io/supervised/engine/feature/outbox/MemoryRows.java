package io.supervised.engine.feature.outbox;

import io.supervised.engine.registry.store.backend.OutboxRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The outbox of a test node without a database. It joins no transaction, so rows are inserted after the commit. Thread-safe. */
final class MemoryRows implements OutboxRows {

  private final NavigableMap<String, List<Row>> subjects = new TreeMap<>();

  @Override
  public void prepare() {
    // there is no table
  }

  @Override
  public synchronized boolean insert(List<Row> rows) {
    rows.forEach(row ->
        subjects.computeIfAbsent(row.subject(), first -> new ArrayList<>()).add(row));
    return true;
  }

  @Override
  public synchronized Optional<String> lastId(String subject) {
    return read(subject).rows().stream().map(Row::id).max(Comparator.naturalOrder());
  }

  @Override
  public synchronized Page read(String subject) {
    return new Page(
        subjects.getOrDefault(subject, List.of()).stream()
            .sorted(Comparator.comparing(Row::id))
            .toList(),
        false);
  }

  @Override
  public synchronized Map<String, List<Row>> readSmall(List<String> wanted) {
    return wanted.stream()
        .collect(Collectors.toMap(subject -> subject, subject -> read(subject).rows()));
  }

  @Override
  public synchronized List<Header> listAfter(String subject, int limit) {
    return subjects.tailMap(subject, false).values().stream()
        .flatMap(List::stream)
        .limit(limit)
        .map(row -> new Header(row.subject(), row.node(), row.created()))
        .toList();
  }

  @Override
  public synchronized void delete(List<Row> rows) {
    for (Row row : rows) {
      subjects.computeIfPresent(row.subject(), (subject, left) -> {
        left.removeIf(each -> each.id().equals(row.id()));
        return left.isEmpty() ? null : left;
      });
    }
  }
}
