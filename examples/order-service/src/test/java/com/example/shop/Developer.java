package com.example.shop;

import io.supervised.spi.IdentitySource;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** Replaces the server's login: every caller is one user with all roles. */
@ApplicationScoped
public class Developer implements IdentitySource {

  @Override
  public Optional<String> name() {
    return Optional.of("developer");
  }

  @Override
  public boolean isInRole(String role) {
    return true;
  }
}
