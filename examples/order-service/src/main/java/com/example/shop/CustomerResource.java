package com.example.shop;

import io.supervised.CallerIdentity;
import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** The caller's own profile over HTTP. */
@Path("customers/me")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class CustomerResource {

  private static final String INVALID = "The e-mail address is missing or invalid";

  public record Profile(
      @NotNull(message = INVALID)
      @Pattern(regexp = "[^@\\s]{1,64}@[^@\\s]{1,189}", message = INVALID)
      String email) {}

  @Inject
  Entities<Customer> customers;

  @Inject
  CallerIdentity caller;

  @GET
  public Profile get() {
    return customers
        .ifExists(caller.name().orElseThrow())
        .map(Customer::email)
        .map(Profile::new)
        .orElseThrow(() -> new NotFoundException(Problems.response(404, "You have no profile")));
  }

  /** {@link Problems.FailedCall} answers 409 if another customer has the address. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  public void change(@NotNull @Valid Profile profile) {
    customers.get(caller.name().orElseThrow()).changeEmail(profile.email());
  }
}
