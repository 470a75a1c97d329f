package io.supervised.engine.admin.http;

import com.sun.net.httpserver.Headers;
import io.supervised.engine.node.options.AdminOptions;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Authorizes requests. If there is a token, each needs it. Otherwise local clients may read.
 *
 * @param options with the token, if there is one
 */
record AccessControl(AdminOptions options) {

  private static final String BEARER = "Bearer ";
  private static final Set<String> LOCAL_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Returns the reason for refusing a request; empty if it is allowed. */
  Optional<String> denialReason(boolean reads, InetAddress from, Headers headers) {
    if (hasToken(headers) || (reads && options.token().isEmpty() && isLocal(from, headers))) {
      return Optional.empty();
    }
    return Optional.of(
        options.token().isEmpty()
            ? "This request requires the admin token, but supervised.admin.token is not set on this node"
            : "This request requires the value of supervised.admin.token. Send it with --token or as 'Authorization: Bearer …'");
  }

  private boolean hasToken(Headers headers) {
    String authorization =
        Optional.ofNullable(headers.getFirst("Authorization")).orElse("");
    return options.token().isPresent()
        && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
        && MessageDigest.isEqual(
            bytes(options.token().get()),
            bytes(authorization.substring(BEARER.length()).strip()));
  }

  /**
   * Checks the {@code Host} header too, because a foreign page can make a local browser request a name that resolves to this machine (DNS
   * rebinding).
   */
  private static boolean isLocal(InetAddress from, Headers headers) {
    String host = Optional.ofNullable(headers.getFirst("Host")).orElse("");
    String name = host.replaceAll(":\\d+$", "").toLowerCase(Locale.ROOT);
    return from.isLoopbackAddress() && LOCAL_HOSTS.contains(name);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
