package io.supervised.engine.admin.http;

import com.sun.net.httpserver.Headers;
import io.supervised.engine.options.AdminOptions;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Authorizes requests. Local clients may read; write requests and remote clients need the token.
 *
 * @param options with the token, if there is one
 */
record Access(AdminOptions options) {

  private static final String BEARER = "Bearer ";
  private static final Set<String> HERE = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Why a request is refused; empty if it is not. */
  Optional<String> objection(boolean reads, InetAddress from, Headers headers) {
    if (hasToken(headers) || (reads && isFromHere(from, headers))) {
      return Optional.empty();
    }
    return Optional.of(
        options.token().isEmpty()
            ? "This request requires the admin token, but supervised.admin.token is not set on this node"
            : "This request requires the value of supervised.admin.token. Send it with --token or as 'Authorization: Bearer …'");
  }

  private boolean hasToken(Headers headers) {
    String shown = Optional.ofNullable(headers.getFirst("Authorization")).orElse("");
    return options.token().isPresent()
        && shown.regionMatches(true, 0, BEARER, 0, BEARER.length())
        && MessageDigest.isEqual(
            bytes(options.token().get()), bytes(shown.substring(BEARER.length()).strip()));
  }

  /**
   * A page of somebody else can have a browser of this machine ask for a name of its own that leads here: so the name that was asked for
   * counts as well.
   */
  private static boolean isFromHere(InetAddress from, Headers headers) {
    String host = Optional.ofNullable(headers.getFirst("Host")).orElse("");
    String name = host.replaceAll(":\\d+$", "").toLowerCase(Locale.ROOT);
    return from.isLoopbackAddress() && HERE.contains(name);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
