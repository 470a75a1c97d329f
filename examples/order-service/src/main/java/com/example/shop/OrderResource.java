package com.example.shop;

import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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
  public Order.Summary place(@PathParam("id") String id, Order.Item item) {
    Requests.check(item != null && item.quantity() > 0, "quantity must be positive");
    Requests.identifier("sku", item.sku());
    return orders.get(Requests.identifier("id", id)).place(item);
  }

  @GET
  @Path("{id}")
  public Order.Summary get(@PathParam("id") String id) {
    return existing(id).summary();
  }

  @POST
  @Path("{id}/payment")
  public Order.Summary pay(@PathParam("id") String id, @HeaderParam("Idempotency-Key") String key) {
    Requests.identifier("Idempotency-Key", key);
    return existing(id).pay(key);
  }

  private Order existing(String id) {
    return orders
        .ifExists(Requests.identifier("id", id))
        .orElseThrow(
            () -> new NotFoundException(Problems.response(404, "There is no order " + id)));
  }
}
