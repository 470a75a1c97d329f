package io.supervised.engine.options;

import io.supervised.engine.tls.ServerCertificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How a node is seen and steered from outside.
 *
 * @param port of the admin endpoint, or the first of {@link #PORTS} of which it takes one that is free; 0 for no endpoint
 * @param address at which it listens
 * @param token that whoever wants to change something shows, and whoever reads from another machine
 * @param readyWithQuorum whether a node counts as ready only while it is with the quorum
 * @param given all that was configured, to be shown
 * @param tls the endpoint's certificate; empty for plain HTTP
 * @param certificateWarning how long before its expiry a certificate counts as a problem
 */
public record AdminOptions(
    int port,
    String address,
    Optional<String> token,
    boolean readyWithQuorum,
    List<Setting> given,
    Optional<ServerCertificate> tls,
    Duration certificateWarning) {

  /** So that several nodes of one machine can have the same configuration. */
  public static final int PORTS = 20;

  /** Less than 30 days, at which 90-day certificates are commonly renewed automatically. */
  private static final Duration CERTIFICATE_WARNING = Duration.ofDays(21);

  /** Of a node that was configured by its program alone. */
  public AdminOptions(int port, String address, Optional<String> token, boolean readyWithQuorum) {
    this(port, address, token, readyWithQuorum, List.of(), Optional.empty(), CERTIFICATE_WARNING);
  }

  public AdminOptions {
    given = List.copyOf(given);
  }

  /** No endpoint. */
  public static AdminOptions defaults() {
    return new AdminOptions(0, "127.0.0.1", Optional.empty(), false);
  }

  public boolean isOpen() {
    return port > 0;
  }

  public AdminOptions showing(List<Setting> settings) {
    return new AdminOptions(
        port, address, token, readyWithQuorum, settings, tls, certificateWarning);
  }

  /** Omits the token. */
  @Override
  public String toString() {
    return "AdminOptions[" + address + ":" + port + "]";
  }
}
