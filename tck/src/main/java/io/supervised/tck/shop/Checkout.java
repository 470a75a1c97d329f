package io.supervised.tck.shop;

import io.supervised.Supervised;
import jakarta.ejb.Schedule;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotBlank;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.core.Response;
import java.security.Principal;

/** A child on each node, so that a test can choose between a local and a remote call. */
@Supervised(everyNode = true, keepOn = ClientErrorException.class)
@SuppressWarnings("NullAway.Init") // injected
public class Checkout {

  @Inject
  Principal user;

  private int sweeps;

  public String user() {
    return user.getName();
  }

  public String place(@NotBlank(message = "name an item") String item) {
    return item;
  }

  public String reorder() {
    throw new ClientErrorException(
        Response.status(Response.Status.GONE).entity("discontinued").build());
  }

  public String reserve() {
    throw new SoldOutException();
  }

  /** Is not serializable, and therefore arrives as its superclass. */
  @SuppressWarnings("serial")
  static class SoldOutException extends ClientErrorException {
    final Object stock = new Object();

    SoldOutException() {
      super(Response.status(Response.Status.CONFLICT).entity("sold out").build());
    }
  }

  @Schedule(second = "*", minute = "*", hour = "*")
  void sweep() {
    sweeps++;
  }

  public int sweeps() {
    return sweeps;
  }
}
