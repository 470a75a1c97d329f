package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The credentials with which a node authenticates itself and verifies its peers. */
public interface Credentials extends Authentication {

  @Override
  default NodeSocketFactory sockets(String node, byte[] notice) {
    return TlsSocketFactory.of(this, node);
  }

  @Override
  default String describeTrust() {
    return "Messages are encrypted, and nodes authenticate with mutual TLS";
  }

  /** Reads the current credentials. The result equals the previous one unless a renewal is needed. */
  Content read() throws IOException;

  /** The material for a TLS context. Its string form reveals no secrets. */
  interface Content {

    /**
     * Creates a context that identifies this node by its name.
     *
     * @throws GeneralSecurityException if the credentials are unusable; the message gives the reason
     */
    SSLContext context(String node) throws GeneralSecurityException, IOException;

    /** When the certificate stops being valid; empty if the node renews it by itself. */
    default Optional<Instant> expiry() throws GeneralSecurityException, IOException {
      return Optional.empty();
    }
  }
}
