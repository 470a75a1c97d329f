package com.example.catalog;

import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;

/** Writes the price list of a seller. */
@JobQueue(concurrency = 2)
public class Export implements JobHandler<String, String> {

  @PersistenceContext
  EntityManager database;

  @Override
  @Transactional
  public String run(String seller, JobContext job) {
    List<Product> products = database
        .createQuery("SELECT p FROM Product p WHERE p.seller = ?1 ORDER BY p.sku", Product.class)
        .setParameter(1, seller)
        .getResultList();
    List<String> lines = new ArrayList<>();
    for (Product product : products) {
      lines.add(product.sku + " " + product.cents);
      job.progress(100 * lines.size() / products.size());
    }
    return String.join("\n", lines);
  }
}
