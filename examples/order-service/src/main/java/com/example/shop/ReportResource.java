package com.example.shop;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** Sales figures over HTTP, for managers. */
@Path("reports/{sku}")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ReportResource {

  @EJB
  Reports reports;

  @GET
  public Stock.Report get(@PathParam("sku") @Identifier String sku) {
    return reports.of(sku);
  }
}
