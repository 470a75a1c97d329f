package com.example.orders;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.supervised.Entities;
import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.jboss.resteasy.reactive.RestStreamElementType;

@Path("orders")
public class OrderResource {

  @Inject
  Entities<Order> orders;

  @Inject
  OrderFeed feed;

  /** The client chooses the id, so it can safely repeat the request on any node. */
  @PUT
  @Path("{id}")
  public Uni<Order.View> place(UUID id, Purchase purchase) {
    if (purchase == null) {
      throw new BadRequestException();
    }
    return orders.get(id).place(purchase).invoke(order -> {
      if (!order.purchase().equals(purchase)) {
        throw new ClientErrorException(Response.Status.CONFLICT);
      }
    });
  }

  @GET
  @RestStreamElementType(MediaType.APPLICATION_JSON)
  public Multi<Order.View> events() {
    return feed.stream();
  }
}
