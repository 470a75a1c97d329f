package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * A certificate, its key and the authorities to trust, in files that may change.
 *
 * @param format of the files
 * @param peers name patterns, one of which a peer's certificate must match, see {@link PeerNames}; if empty, it must share a name
 *     with this node's certificate or have one of {@code hosts}
 * @param hosts at which nodes can be
 */
public record CertificateFiles(Format format, List<String> peers, List<String> hosts)
    implements CertificateCredentials {

  /** Files in one format. */
  public sealed interface Format permits PemFiles, KeyStoreFiles {

    List<Path> files();

    /** Parses the contents of the files, given in the same order. */
    CertifiedKey identity(List<byte[]> contents) throws GeneralSecurityException, IOException;
  }

  public CertificateFiles {
    peers = List.copyOf(peers);
    hosts = List.copyOf(hosts);
  }

  @Override
  public SSLContext context(CertifiedKey identity) throws GeneralSecurityException, IOException {
    return identity.context(
        peers.isEmpty() ? identity.defaultPeerNames(hosts) : new PeerNames(peers));
  }
}
