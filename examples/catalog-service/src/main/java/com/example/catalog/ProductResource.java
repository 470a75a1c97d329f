package com.example.catalog;

import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.job.WorkQueue;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Changes products, and shows what has become of their prices. */
@Path("products")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class ProductResource {

  public record Change(String seller, String title, long cents) {}

  public record Attempt(String node, String failure, String stackTrace) {}

  public record Refused(String sku, long cents, List<Attempt> attempts) {}

  @Inject
  Jobs jobs;

  @PersistenceContext
  EntityManager database;

  /** The row and both jobs commit together. Changes in quick succession are indexed once. */
  @PUT
  @Path("{sku}")
  @Transactional
  public void put(@PathParam("sku") String sku, Change change) {
    Product product = Objects.requireNonNullElseGet(
        database.find(Product.class, sku, LockModeType.PESSIMISTIC_WRITE), Product::new);
    product.sku = sku;
    product.seller = change.seller();
    product.title = change.title();
    product.cents = change.cents();
    database.persist(product);
    jobs.of(Listing.class).forKey(sku).submit(new Listing.Price(sku, change.cents()));
    jobs.of(Indexing.class).replacing().after(Duration.ofSeconds(2)).submit(sku, sku);
  }

  @GET
  @Path("{sku}")
  public Product.View get(@PathParam("sku") String sku) {
    return Optional.ofNullable(database.find(Product.class, sku))
        .orElseThrow(NotFoundException::new)
        .view();
  }

  /** The latest prices that were not listed, with their attempts. */
  @GET
  @Path("listings/failed")
  public List<Refused> refused() {
    WorkQueue<Listing.Price, Void> listings = jobs.of(Listing.class);
    return listings
        .jobs(JobStatus.FAILED)
        .limit(20)
        .map(job -> {
          Listing.Price price = listings.inputOf(job);
          return new Refused(
              price.sku(),
              price.cents(),
              job.attempts().stream()
                  .map(each -> new Attempt(
                      each.node(), each.failure().orElse(""), each.stackTrace().orElse("")))
                  .toList());
        })
        .toList();
  }
}
