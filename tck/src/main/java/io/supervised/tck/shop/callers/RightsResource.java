package io.supervised.tck.shop.callers;

import io.supervised.Entities;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

/** Starts each kind of call from an HTTP request, which needs no login. */
@Path("rights")
@Produces("text/plain")
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class RightsResource {

  @Inject
  Rights rights;

  @EJB
  RightsBean bean;

  @Inject
  Entities<Courier> couriers;

  @GET
  @Path("http")
  public String ofRequest() {
    return rights.ofCaller();
  }

  @GET
  @Path("ejb")
  public String ofSessionBean() {
    return bean.ofCaller();
  }

  @GET
  @Path("reminder/{courier}")
  public String remind(@PathParam("courier") String courier) {
    couriers.get(courier).remind();
    return "started";
  }

  @GET
  @Path("message/{courier}")
  public String send(@PathParam("courier") String courier) {
    couriers.get("sender").sendTo(courier);
    return "started";
  }

  @GET
  @Path("seen/{courier}")
  public String seen(@PathParam("courier") String courier) {
    return couriers.get(courier).seen();
  }
}
