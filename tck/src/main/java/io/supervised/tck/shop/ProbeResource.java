package io.supervised.tck.shop;

import io.supervised.Supervisor;
import io.supervised.tck.application.web.bank.Payments;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;

/** Reports the deployment, and calls the children that use transactions. */
@Path("probe")
@Produces("text/plain")
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class ProbeResource {

  private final String deployment = UUID.randomUUID().toString();

  @Inject
  Supervisor supervisor;

  @Inject
  CallingTransaction caller;

  /** Changes with each deployment. */
  @GET
  @Path("deployment")
  public String deployment() {
    return deployment;
  }

  @GET
  @Path("members")
  public String members() {
    return Integer.toString(supervisor.nodes().size());
  }

  @GET
  @Path("purse/{ending}")
  public String pay(@PathParam("ending") String ending) {
    return Payments.pay(supervisor, ending);
  }

  @GET
  @Path("transaction/{ending}")
  public String callInTransaction(@PathParam("ending") String ending) throws IOException {
    caller.run(ending.equals("commit"));
    return caller.rows();
  }

  @GET
  @Path("audit")
  public String audit() {
    return Integer.toString(supervisor
        .child(Ledger.class, "ledger-audited")
        .within(Duration.ofMinutes(1))
        .proxy()
        .audit());
  }

  @GET
  @Path("ledger/{name}/{action}")
  public String ledger(@PathParam("name") String name, @PathParam("action") String action) {
    Ledger ledger = supervisor.child(Ledger.class, name).proxy();
    try {
      return Integer.toString(
          action.equals("count") ? ledger.bookings() : ledger.book(action.equals("fail")));
    } catch (IOException requested) {
      return "rolled back";
    }
  }
}
