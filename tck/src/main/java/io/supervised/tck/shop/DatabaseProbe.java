package io.supervised.tck.shop;

import io.supervised.Supervised;
import io.supervised.tck.lifetime.Logbook;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Reads a table as soon as its node has joined, and when the node leaves. */
@Supervised(everyNode = true)
@SuppressWarnings("NullAway.Init") // the server sets it
public class DatabaseProbe {

  @PersistenceContext
  EntityManager database;

  @PostConstruct
  void start() {
    Logbook.record("database: start", this::countRows);
  }

  @PreDestroy
  void stop() {
    Logbook.record("database: stop", this::countRows);
  }

  private Long countRows() {
    return database.createQuery("select count(b) from Booking b", Long.class).getSingleResult();
  }
}
