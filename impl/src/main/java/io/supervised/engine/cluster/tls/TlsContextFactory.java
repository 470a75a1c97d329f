package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates TLS contexts. */
final class TlsContextFactory {

  private TlsContextFactory() {}

  /** Decides which peers to trust. */
  interface TrustRule {

    /**
     * Throws if the peer is not trusted. The message must complete the phrase "it is refused since".
     *
     * @param type the authentication type, by which the peer proves that it has the key
     * @param isClient whether the peer initiated the connection
     */
    void check(X509Certificate[] chain, String type, boolean isClient) throws CertificateException;
  }

  static SSLContext of(PrivateKey key, List<X509Certificate> chain, TrustRule trusted)
      throws GeneralSecurityException, IOException {
    char[] unused = {};
    KeyStore keys = KeyStore.getInstance("PKCS12"); // in memory only
    keys.load(null, unused);
    keys.setKeyEntry("node", key, unused, chain.toArray(new Certificate[0]));
    KeyManagerFactory keyManagers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keyManagers.init(keys, unused);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        keyManagers.getKeyManagers(), new TrustManager[] {new RuleTrustManager(trusted)}, null);
    return context;
  }

  private static final class RuleTrustManager extends X509ExtendedTrustManager {

    private final TrustRule rule;

    RuleTrustManager(TrustRule rule) {
      this.rule = rule;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      rule.check(chain, type, true);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      rule.check(chain, type, true);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      rule.check(chain, type, true);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      rule.check(chain, type, false);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      rule.check(chain, type, false);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      rule.check(chain, type, false);
    }

    /** Names no issuers, so that the peer presents whichever certificate it has. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
