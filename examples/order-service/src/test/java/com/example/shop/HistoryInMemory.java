package com.example.shop;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Replaces the table of changes where there is no database. The nodes of one JVM share it. */
@Alternative
@Priority(1)
@ApplicationScoped
public class HistoryInMemory extends History {

  private static final Map<String, HistoryEntry> ROWS = new LinkedHashMap<>();

  @Override
  public void record(HistoryEntry entry) {
    synchronized (ROWS) {
      ROWS.put(entry.getEvent(), entry);
    }
  }

  @Override
  public List<HistoryEntry> of(String order) {
    synchronized (ROWS) {
      return ROWS.values().stream()
          .filter(row -> row.getOrderId().equals(order))
          .toList();
    }
  }
}
