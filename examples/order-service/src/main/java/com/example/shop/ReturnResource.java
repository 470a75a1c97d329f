package com.example.shop;

import io.supervised.CallerIdentity;
import io.supervised.Entities;
import io.supervised.workflow.RunNotActiveException;
import io.supervised.workflow.WorkflowStatus;
import io.supervised.workflow.Workflows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;

/** Returns over HTTP, by the id of their order. Every request is safe to retry. */
@Path("returns/{id}")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ReturnResource {

  public record Progress(WorkflowStatus status) {}

  @Inject
  Entities<Order> orders;

  @Inject
  Workflows workflows;

  @Inject
  CallerIdentity caller;

  @PUT
  public Progress announce(@PathParam("id") @Identifier String id) {
    Order.Summary order = ownOrder(id);
    if (order.status() != Order.Status.PAID) {
      throw new OrderStatusException(order.status(), Order.Status.PAID);
    }
    workflows.of(OrderReturn.class, id).start(order);
    return progress(id);
  }

  @GET
  public Progress get(@PathParam("id") @Identifier String id) {
    var _ = ownOrder(id);
    return progress(id);
  }

  @PUT
  @Path("parcel")
  public Progress receive(
      @PathParam("id") @Identifier String id, @QueryParam("damaged") boolean damaged) {
    if (!caller.isInRole("manager")) {
      throw new ForbiddenException(Problems.response(403, "Only a manager receives parcels"));
    }
    try {
      workflows.of(OrderReturn.class, id).signal(OrderReturn.INSPECTED, "parcel", !damaged);
    } catch (RunNotActiveException unexpected) {
      throw new ClientErrorException(Problems.response(409, "No return waits for this parcel"));
    }
    return progress(id);
  }

  /** The order refuses other customers. */
  private Order.Summary ownOrder(String id) {
    return orders.ifExists(id).orElseThrow(() -> missing("order " + id)).summary();
  }

  private Progress progress(String id) {
    return new Progress(workflows
        .of(OrderReturn.class, id)
        .history()
        .orElseThrow(() -> missing("return " + id))
        .status());
  }

  private static NotFoundException missing(String what) {
    return new NotFoundException(Problems.response(404, "There is no " + what));
  }
}
