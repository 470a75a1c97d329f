package $package;

import io.supervised.Entities;
import io.supervised.QueryPage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;

/** Accounts over HTTP. Every node serves all accounts, wherever they run. */
@Path("accounts")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class AccountResource {

  public record Balance(String id, long balance) {}

  @Inject
  Entities<Account> accounts;

  /** The first booking creates the account. */
  @POST
  @Path("{id}")
  public Balance book(@PathParam("id") String id, @QueryParam("amount") long amount) {
    return new Balance(id, accounts.get(id).book(amount));
  }

  /** Unlike {@code get}, {@code ifExists} creates no account for a mistyped id. */
  @GET
  @Path("{id}")
  public Balance read(@PathParam("id") String id) {
    Account account = accounts.ifExists(id).orElseThrow(NotFoundException::new);
    return new Balance(id, account.balance());
  }

  /** Lists the accounts above a balance, the largest first, without calling any of them. */
  @GET
  public QueryPage<Balance> list(
      @QueryParam("above") long above, @QueryParam("cursor") String cursor) {
    return accounts
        .query()
        .greaterThan("balance", above)
        .orderByDescending("balance")
        .page(Balance.class, cursor, 20);
  }
}
