package io.supervised.cdi.quarkus;

import io.quarkus.security.credential.Credential;
import io.quarkus.security.identity.SecurityIdentity;
import io.smallrye.mutiny.Uni;
import java.security.Permission;
import java.security.Principal;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The caller as Quarkus Security sees it during a call: a name and roles, without credentials, attributes or permissions.
 */
record PropagatedIdentity(Principal getPrincipal, Set<String> getRoles)
    implements SecurityIdentity {

  @Override
  public boolean isAnonymous() {
    return false;
  }

  @Override
  public boolean hasRole(String role) {
    return getRoles.contains(role);
  }

  @Override
  public Set<Permission> getPermissions() {
    return Set.of();
  }

  @Override
  public <T extends Credential> @Nullable T getCredential(Class<T> type) {
    return null;
  }

  @Override
  public Set<Credential> getCredentials() {
    return Set.of();
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // declared by Quarkus
  public <T> @Nullable T getAttribute(String name) {
    return null;
  }

  @Override
  public Map<String, Object> getAttributes() {
    return Map.of();
  }

  @Override
  public Uni<Boolean> checkPermission(Permission permission) {
    return Uni.createFrom().item(false);
  }
}
