package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** The certificate of an HTTPS server, in files that may change. The server trusts no authority: each format names its own file for that. */
public record ServerCertificate(CertificateFiles.Format format) implements CertificateCredentials {

  public static ServerCertificate pem(Path certificate, Path key) {
    return new ServerCertificate(new PemFiles(certificate, key, certificate));
  }

  public static ServerCertificate keyStore(Path file, String password) {
    return new ServerCertificate(new KeyStoreFiles(file, password, file, password));
  }

  /** Returns sockets for a client that trusts only the certificates in a PEM file. */
  public static SSLSocketFactory trusting(Path file) throws GeneralSecurityException, IOException {
    TrustManager trust =
        CertifiedKey.trustManager(PemFiles.certificates(file, CredentialFiles.read(file)));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {trust}, null);
    return context.getSocketFactory();
  }

  @Override
  public SSLContext context(CertifiedKey identity) throws GeneralSecurityException, IOException {
    return identity.serverContext();
  }
}
