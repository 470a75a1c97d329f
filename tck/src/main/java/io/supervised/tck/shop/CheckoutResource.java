package io.supervised.tck.shop;

import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.QuorumLostException;
import io.supervised.Supervisor;
import io.supervised.WrongTypeException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

/** Calls a {@link Checkout}, and handles no exception itself. */
@Path("checkout")
@Produces("text/plain")
@RequestScoped
@SuppressWarnings("NullAway.Init") // injected
public class CheckoutResource {

  @Inject
  Supervisor supervisor;

  @GET
  @Path("{node}/{action}")
  public String call(@PathParam("node") String node, @PathParam("action") String action) {
    Checkout checkout = supervisor.child(Checkout.class, "checkout@" + node).proxy();
    return switch (action) {
      case "user" -> checkout.user();
      case "blank" -> checkout.place("");
      case "reorder" -> checkout.reorder();
      case "reserve" -> checkout.reserve();
      case "swept" -> Boolean.toString(checkout.sweeps() > 0);
      case "restarts" ->
        Long.toString(supervisor.find("checkout@" + node).orElseThrow().restarts());
      case "overloaded" -> throw new OverloadedException("internal");
      case "no-quorum" -> throw new QuorumLostException("internal");
      case "unknown" -> throw new OutcomeUnknownException("internal");
      default -> throw new WrongTypeException("internal");
    };
  }
}
