package com.example.catalog;

import io.supervised.Entities;
import io.supervised.job.Jobs;
import io.supervised.rest.EventStreams;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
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
import java.util.concurrent.CompletionStage;

/** Starts, schedules and follows the export of a seller, whose job has the seller's id. */
@Path("sellers/{seller}/export")
@RequestScoped
@Produces(MediaType.TEXT_PLAIN)
public class ExportResource {

  @Inject
  Jobs jobs;

  @Inject
  Entities<Seller> sellers;

  /** Answers EXISTS while an export has not ended. */
  @POST
  public String start(@PathParam("seller") String seller) {
    return jobs.of(Export.class).reusingIds().trySubmit(seller, seller).name();
  }

  @PUT
  @Path("schedule")
  public void schedule(@PathParam("seller") String seller, @QueryParam("cron") String cron) {
    sellers.get(seller).exportAt(cron);
  }

  @GET
  @Path("events")
  @Produces(MediaType.SERVER_SENT_EVENTS)
  public void follow(
      @PathParam("seller") String seller, @Context SseEventSink sink, @Context Sse sse) {
    EventStreams.send(jobs.of(Export.class).job(seller).watch(), sink, sse);
  }

  @GET
  public CompletionStage<String> result(@PathParam("seller") String seller) {
    return jobs.of(Export.class).job(seller).result(Duration.ofSeconds(30));
  }
}
