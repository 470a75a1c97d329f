package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.security.enterprise.authentication.mechanism.http.BasicAuthenticationMechanismDefinition;
import jakarta.security.enterprise.credential.Credential;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;
import java.security.MessageDigest;
import java.util.Set;
import org.eclipse.microprofile.config.Config;

/**
 * Checks logins against the keys {@code shop.user.<name>.password} and {@code shop.user.<name>.role}.
 * A real shop would use its identity provider instead.
 */
@BasicAuthenticationMechanismDefinition(realmName = "shop")
@ApplicationScoped
public class Users implements IdentityStore {

  @Inject
  Config config;

  @Override
  public CredentialValidationResult validate(Credential credential) {
    // Environment variables ignore case and punctuation, so other names could alias a user.
    if (!(credential instanceof UsernamePasswordCredential login)
        || !login.getCaller().matches("[a-z0-9]+")) {
      return CredentialValidationResult.INVALID_RESULT;
    }
    String user = "shop.user." + login.getCaller();
    byte[] given = login.getPasswordAsString().getBytes(UTF_8);
    return config
        .getOptionalValue(user + ".password", String.class)
        .filter(password -> MessageDigest.isEqual(given, password.getBytes(UTF_8)))
        .map(password -> config.getOptionalValue(user + ".role", String.class).orElse("customer"))
        .map(role -> new CredentialValidationResult(login.getCaller(), Set.of(role)))
        .orElse(CredentialValidationResult.INVALID_RESULT);
  }
}
