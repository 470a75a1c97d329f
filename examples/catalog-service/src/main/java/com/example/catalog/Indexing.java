package com.example.catalog;

import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** Derives the keywords of a product from its title. */
@JobQueue
public class Indexing implements JobHandler<String, Void> {

  @PersistenceContext
  EntityManager database;

  @Override
  @Transactional
  public Void run(String sku, JobContext job) {
    database
        .createQuery("UPDATE Product p SET p.keywords = LOWER(p.title) WHERE p.sku = ?1")
        .setParameter(1, sku)
        .executeUpdate();
    return null;
  }
}
