package io.supervised.engine.node.options;

import io.supervised.engine.cluster.tls.ServerCertificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Settings of the admin endpoint.
 *
 * @param port the port of the endpoint, or the first of {@link #PORTS} ports from which it takes a free one; 0 for no endpoint
 * @param address the address at which it listens
 * @param token required for all requests but the probes; without one, local clients may only read
 * @param readyWithQuorum whether a node counts as ready only while it has quorum
 * @param configured all configured settings, for display
 * @param tls the endpoint's certificate; empty for plain HTTP
 * @param certificateWarning how long before its expiry a certificate counts as a problem
 */
public record AdminOptions(
    int port,
    String address,
    Optional<String> token,
    boolean readyWithQuorum,
    List<Setting> configured,
    Optional<ServerCertificate> tls,
    Duration certificateWarning) {

  /** The size of the port range, which lets several nodes on one machine share a configuration. */
  public static final int PORTS = 20;

  /** Less than 30 days, at which 90-day certificates are commonly renewed automatically. */
  private static final Duration CERTIFICATE_WARNING = Duration.ofDays(21);

  /** Creates the options of a node that is configured only programmatically. */
  public AdminOptions(int port, String address, Optional<String> token, boolean readyWithQuorum) {
    this(port, address, token, readyWithQuorum, List.of(), Optional.empty(), CERTIFICATE_WARNING);
  }

  public AdminOptions {
    configured = List.copyOf(configured);
  }

  /** No endpoint. */
  public static AdminOptions defaults() {
    return new AdminOptions(0, "127.0.0.1", Optional.empty(), false);
  }

  public boolean isEnabled() {
    return port > 0;
  }

  public AdminOptions withSettings(List<Setting> settings) {
    return new AdminOptions(
        port, address, token, readyWithQuorum, settings, tls, certificateWarning);
  }

  /** Omits the token. */
  @Override
  public String toString() {
    return "AdminOptions[" + address + ":" + port + "]";
  }
}
