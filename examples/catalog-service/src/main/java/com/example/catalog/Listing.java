package com.example.catalog;

import io.supervised.job.JobContext;
import io.supervised.job.JobFailure;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.io.IOException;

/** Sends the prices of each product to the marketplace in the order of their arrival, also through retries. */
@JobQueue(keepOrder = true, timeout = "1m")
public class Listing implements JobHandler<Listing.Price, Void> {

  public record Price(String sku, long cents) {}

  @Inject
  Marketplace marketplace;

  @PersistenceContext
  EntityManager database;

  @Override
  @Transactional
  public Void run(Price price, JobContext job) throws IOException {
    try {
      marketplace.setPrice(job.idempotencyKey(), price.sku(), price.cents());
    } catch (Marketplace.RefusedException refused) {
      job.postpone(refused.retryAfter); // returns if that is zero
      if (refused.status == 422) {
        throw new JobFailure(
            "The marketplace does not accept " + price.cents() + " cents", refused);
      }
      throw refused;
    }
    database
        .createQuery(
            "UPDATE Product p SET p.listedCents = ?1, p.listingFailure = NULL WHERE p.sku = ?2")
        .setParameter(1, price.cents())
        .setParameter(2, price.sku())
        .executeUpdate();
    return null;
  }

  @Override
  @Transactional
  public void onFailure(Price price, String failure, JobContext job) {
    database
        .createQuery("UPDATE Product p SET p.listingFailure = ?1 WHERE p.sku = ?2")
        .setParameter(1, failure)
        .setParameter(2, price.sku())
        .executeUpdate();
  }
}
