package io.supervised.tck.shop;

import io.supervised.Entities;
import io.supervised.OutcomeUnknownException;
import io.supervised.tck.application.unit.Savings;
import io.supervised.tck.application.unit.SavingsOffice;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Calls the probes that have units of work. */
@Path("units")
@Produces("text/plain")
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class UnitResource {

  @Inject
  SavingsOffice office;

  @Inject
  Entities<Payroll> payrolls;

  @Inject
  Entities<Savings> accounts;

  @GET
  @Path("savings")
  public String perform(@QueryParam("q") String command) {
    return office.perform(command);
  }

  /** Returns how the call has ended, and then the payments in the state, in the table and in the account. */
  @GET
  @Path("payroll/{id}/{ending}")
  public String pay(@PathParam("id") String id, @PathParam("ending") String ending) {
    Payroll payroll = payrolls.get(id);
    String end = "returned";
    try {
      if (ending.equals("cash")) {
        payroll.payCash();
      } else {
        payroll.pay(ending);
      }
    } catch (ArithmeticException requested) {
      end = "threw";
    } catch (OutcomeUnknownException unconfirmed) {
      end = "unknown";
    } catch (Exception ofCommit) { // servers throw different ones, even undeclared checked ones
      end = "failed";
    }
    return end + " " + payroll.payments() + " " + accounts.get(id).balance();
  }
}
