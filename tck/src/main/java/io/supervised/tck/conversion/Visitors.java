package io.supervised.tck.conversion;

import io.supervised.Keep;
import io.supervised.Supervised;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** A supervised JAX-RS resource without a scope, which injects an EJB and writes rows when it starts. */
@Supervised
@Transactional
@Path("visitors")
@SuppressWarnings("NullAway.Init") // the container injects the fields
public class Visitors {
  @EJB
  Sales ejb;

  @Inject
  Journal journal;

  @Keep
  private int count;

  @PostConstruct
  void constructed() {
    journal.add("constructed");
  }

  @GET
  public String visit() {
    ejb.reserve("visitor");
    return Integer.toString(++count);
  }
}
