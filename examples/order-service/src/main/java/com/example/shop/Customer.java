package com.example.shop;

import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import jakarta.annotation.security.RolesAllowed;
import java.util.Locale;

/** The profile of one user, whose name is the id. No two customers have the same e-mail address. */
@SupervisedEntity
public class Customer {

  @Keep
  @Indexed(unique = true)
  private String email;

  /** Takes an address and frees the previous one, or fails with {@code DuplicateValueException}. */
  @RolesAllowed("**")
  public void changeEmail(String address) {
    email = address.toLowerCase(Locale.ROOT);
  }

  /** Null until the customer has given one. */
  @ReadOnly
  @RolesAllowed("**")
  public String email() {
    return email;
  }
}
