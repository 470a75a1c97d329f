package com.example.shop;

import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** Stock levels over HTTP. */
@Path("stock/{sku}")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class StockResource {

  public record Units(
      @Positive(message = "The quantity must be positive") int quantity) {}

  public record Level(long available) {}

  @Inject
  Entities<Stock> stocks;

  @GET
  public Level get(@PathParam("sku") @Identifier String sku) {
    return new Level(stocks.ifExists(sku).map(Stock::available).orElse(0L));
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Level restock(
      @PathParam("sku") @Identifier String sku,
      @HeaderParam("Idempotency-Key") @Identifier String key,
      @NotNull @Valid Units units) {
    return new Level(stocks.get(sku).restock(key, units.quantity()));
  }

  @PUT
  @Path("weekly")
  @Consumes(MediaType.APPLICATION_JSON)
  public void restockWeekly(@PathParam("sku") @Identifier String sku, @NotNull @Valid Units units) {
    stocks.get(sku).restockWeekly(units.quantity());
  }
}
