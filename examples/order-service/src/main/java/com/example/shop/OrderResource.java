package com.example.shop;

import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;

/** Orders over HTTP. Every request can go to any node, and is safe to retry. */
@Path("orders")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class OrderResource {

  @Inject
  Entities<Order> orders;

  /** The ids of all orders. A service with many orders would return pages. */
  @GET
  public List<String> list() {
    return orders.ids().toList();
  }

  @PUT
  @Path("{id}")
  @Consumes(MediaType.APPLICATION_JSON)
  public Order.Summary place(
      @PathParam("id") @Identifier String id, @NotNull @Valid Order.Item item) {
    return orders.get(id).place(item);
  }

  @GET
  @Path("{id}")
  public Order.Summary get(@PathParam("id") @Identifier String id) {
    return existing(id).summary();
  }

  @POST
  @Path("{id}/payment")
  public Order.Summary pay(
      @PathParam("id") @Identifier String id,
      @HeaderParam("Idempotency-Key") @Identifier String key) {
    return existing(id).pay(key);
  }

  private Order existing(String id) {
    return orders
        .ifExists(id)
        .orElseThrow(
            () -> new NotFoundException(Problems.response(404, "There is no order " + id)));
  }
}
