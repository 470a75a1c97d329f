package io.supervised.tck.conversion;

import io.supervised.tck.conversion.after.Till;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.sql.SQLException;

/** Makes the same calls to either form of the till. */
@Path("till")
@RequestScoped
@SuppressWarnings("NullAway.Init") // the container injects the fields
public class TillResource {
  @EJB
  Sales ejb;

  @Inject
  Till child;

  @Inject
  Journal journal;

  @Inject
  HttpServletRequest request;

  @Resource
  UserTransaction transaction;

  /** Returns the outcome, the fate of the row, and the change of the till's field. */
  @GET
  @Path("{form}/sell/{item}/{user}")
  public String sell(
      @PathParam("form") String form,
      @PathParam("item") String item,
      @PathParam("user") String user)
      throws Exception {
    request.login(user, user);
    Sales till = till(form);
    int before = till.attempts();
    boolean callerRollsBack = item.equals("caller-rolls-back");
    if (callerRollsBack) {
      transaction.begin();
    }
    String outcome = "returns";
    try {
      till.sell(form + item);
    } catch (Declined | RuntimeException thrown) {
      outcome = thrown.getClass().getSimpleName();
    }
    if (callerRollsBack) {
      transaction.rollback();
    }
    return outcome + " " + journal.find(form + item) + " " + (till.attempts() - before);
  }

  @GET
  @Path("{form}/reserve")
  public String reserve(@PathParam("form") String form) {
    till(form).reserve(form);
    return "reserved";
  }

  @GET
  @Path("journal/{line}")
  public String find(@PathParam("line") String line) throws SQLException {
    return journal.find(line);
  }

  private Sales till(String form) {
    return form.equals("EJB") ? ejb : child;
  }
}
