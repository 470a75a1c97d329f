package com.example.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;

/** The table of the orders' changes. */
@ApplicationScoped
public class History {

  @PersistenceContext
  EntityManager database;

  /** Recording an entry again changes nothing. */
  @Transactional
  public void record(HistoryEntry entry) {
    database.merge(entry);
  }

  public List<HistoryEntry> of(String order) {
    return database
        .createQuery(
            "select e from HistoryEntry e where e.orderId = :id order by e.epochMillis",
            HistoryEntry.class)
        .setParameter("id", order)
        .getResultList();
  }
}
