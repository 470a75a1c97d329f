package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** Provides the TLS context for new connections. Rereads the credentials at most once a second, and keeps the last usable ones. Thread-safe. */
public final class ReloadingContext {

  static final long RELOAD_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Credentials credentials;
  private final String node;
  private Credentials.Content content;
  private SSLContext context;
  private volatile Optional<Instant> expiry;
  private long lastReadNanos = System.nanoTime();
  private boolean failing;

  /**
   * Reads the credentials for the first time.
   *
   * @param keys the configuration keys that the error refers to
   * @throws io.supervised.StartupException if the credentials are unreadable or unusable
   */
  public ReloadingContext(Credentials credentials, String node, String keys) {
    this.credentials = credentials;
    this.node = node;
    try {
      this.content = credentials.read();
      this.context = content.context(node);
      this.expiry = content.expiry();
    } catch (GeneralSecurityException | IOException bad) {
      throw TlsLog.LOG.unusable(node, String.valueOf(bad.getMessage()), keys, bad);
    }
  }

  /** Returns the context for a new connection; may read files. */
  public synchronized SSLContext current() {
    if (System.nanoTime() - lastReadNanos > RELOAD_INTERVAL_NANOS) {
      renew();
      lastReadNanos = System.nanoTime();
    }
    return context;
  }

  /** When the certificate in use expires; empty if the node renews it by itself. Never blocks. */
  public Optional<Instant> expiry() {
    return expiry;
  }

  /** Returns one context that follows all renewals, for a server whose context cannot be replaced. */
  public SSLContext delegatingContext() {
    SSLContext first = current();
    return new SSLContext(
        new ForwardingContextSpi(this::current), first.getProvider(), first.getProtocol()) {};
  }

  private void renew() {
    try {
      Credentials.Content now = credentials.read();
      if (!now.equals(content)) {
        context = now.context(node);
        expiry = now.expiry();
        content = now;
        TlsLog.LOG.renewed(node);
      }
      failing = false;
    } catch (GeneralSecurityException | IOException | RuntimeException bad) {
      if (!failing) {
        TlsLog.LOG.notRenewed(node, String.valueOf(bad.getMessage()));
      }
      failing = true; // files may be in the middle of being changed
    }
  }
}
