package io.supervised.engine.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** By what a node proves who it is, and knows whom to trust. */
public interface Credentials {

  /** What they are now. Equal to what was read before as long as nothing has to be renewed. */
  Content read() throws IOException;

  /** What a context is made of; says nothing secret of itself. */
  interface Content {

    /**
     * A context in which this node is known by its name.
     *
     * @throws GeneralSecurityException if these credentials are no good; the message says why
     */
    SSLContext context(String node) throws GeneralSecurityException, IOException;

    /** When the certificate stops being valid; empty if the node renews it by itself. */
    default Optional<Instant> expiry() throws GeneralSecurityException, IOException {
      return Optional.empty();
    }
  }
}
