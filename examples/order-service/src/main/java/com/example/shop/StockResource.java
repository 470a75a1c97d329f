package com.example.shop;

import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** Stock levels over HTTP. */
@Path("stock/{sku}")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class StockResource {

  public record Units(int quantity) {}

  public record Level(long available) {}

  @Inject
  Entities<Stock> stocks;

  @GET
  public Level get(@PathParam("sku") String sku) {
    return new Level(
        stocks.ifExists(Requests.identifier("sku", sku)).map(Stock::available).orElse(0L));
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Level restock(
      @PathParam("sku") String sku, @HeaderParam("Idempotency-Key") String key, Units units) {
    Requests.identifier("Idempotency-Key", key);
    Requests.check(units != null && units.quantity() > 0, "quantity must be positive");
    return new Level(stocks.get(Requests.identifier("sku", sku)).restock(key, units.quantity()));
  }
}
