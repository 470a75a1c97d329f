package com.example.shop;

import io.supervised.CallerIdentity;
import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.QueryPage;
import io.supervised.rest.EventStreams;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Orders over HTTP. Every request can go to any node, and is safe to retry. */
@Path("orders")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class OrderResource {

  private static final int PAGE_SIZE = 50;

  public record Row(String id, Order.Status status, Instant placed) {}

  @Inject
  Entities<Order> orders;

  @Inject
  CallerIdentity caller;

  @Inject
  History history;

  /** The ids of all orders. A service with many orders would return pages. */
  @GET
  public List<String> list() {
    return orders.ids().toList();
  }

  /** The caller's orders, newest first. A query calls no entity, so it must restrict the user itself. */
  @GET
  @Path("own/search")
  public QueryPage<Row> search(
      @QueryParam("status") Order.Status status, @QueryParam("from") String cursor) {
    EntityQuery own =
        orders.query().equalTo("customer", caller.name().orElseThrow()).orderByDescending("placed");
    try {
      return (status == null ? own : own.equalTo("status", status))
          .page(Row.class, cursor, PAGE_SIZE);
    } catch (IllegalArgumentException invalidCursor) {
      throw new BadRequestException(Problems.response(400, "'from' is not the 'next' of a page"));
    }
  }

  @PUT
  @Path("{id}")
  @Consumes(MediaType.APPLICATION_JSON)
  public Order.Summary place(
      @PathParam("id") @Identifier String id, @NotNull @Valid Order.Item item) {
    return orders.get(id).place(item);
  }

  @PUT
  @Path("{id}/item")
  @Consumes(MediaType.APPLICATION_JSON)
  public Order.Summary change(
      @PathParam("id") @Identifier String id, @NotNull @Valid Order.Item item) {
    return existing(id).change(item);
  }

  @GET
  @Path("{id}")
  public Order.Summary get(@PathParam("id") @Identifier String id) {
    return existing(id).summary();
  }

  /** Answers once the stock has granted or refused the reservation. No thread waits meanwhile. */
  @GET
  @Path("{id}/reservation")
  public CompletionStage<Order.Summary> reservation(@PathParam("id") @Identifier String id) {
    existing(id); // the first read would create the order
    return orders
        .child(id)
        .await(
            Order::summary,
            summary -> summary.status() != Order.Status.RESERVING,
            Duration.ofSeconds(20));
  }

  /** Sends the order and each of its changes to a browser. */
  @GET
  @Path("{id}/events")
  @Produces(MediaType.SERVER_SENT_EVENTS)
  public void events(
      @PathParam("id") @Identifier String id, @Context SseEventSink sink, @Context Sse sse) {
    EventStreams.watch(orders, id, Order::summary, sink, sse);
  }

  @GET
  @Path("{id}/history")
  public List<HistoryEntry> history(@PathParam("id") @Identifier String id) {
    existing(id).summary(); // refuses other customers
    return history.of(id);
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
