package com.example.shop;

import io.supervised.Child;
import io.supervised.Supervisor;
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

/** Orders over HTTP. Every request can go to any node, and is safe to retry. */
@Path("orders/{id}")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class OrderResource {

  @Inject
  Supervisor supervisor;

  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  public Order.Summary place(@PathParam("id") String id, Order.Item item) {
    Requests.check(item != null && item.quantity() > 0, "quantity must be positive");
    Requests.identifier("sku", item.sku());
    return order(id).call(order -> order.place(item));
  }

  @GET
  public Order.Summary get(@PathParam("id") String id) {
    return existing(id).call(Order::summary);
  }

  @POST
  @Path("payment")
  public Order.Summary pay(@PathParam("id") String id, @HeaderParam("Idempotency-Key") String key) {
    Requests.identifier("Idempotency-Key", key);
    return existing(id).call(order -> order.pay(key));
  }

  private Child<Order> order(String id) {
    return supervisor.child(Order.class, "order-" + Requests.identifier("id", id));
  }

  /** Any call would create the order on demand. */
  private Child<Order> existing(String id) {
    Child<Order> order = order(id);
    if (!supervisor.exists(order.name())) {
      throw new NotFoundException(Problems.response(404, "There is no order " + id));
    }
    return order;
  }
}
