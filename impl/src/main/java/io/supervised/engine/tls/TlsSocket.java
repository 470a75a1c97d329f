package io.supervised.engine.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A socket whose streams are those of a TLS connection layered over it. The handshake runs when a stream is first requested,
 * within the read timeout. Closing just ends the connection, because a TLS closure alert could block forever if the peer does not
 * read.
 */
final class TlsSocket extends Socket {

  private static final String[] PROTOCOLS = {"TLSv1.3"};

  /** The handshake timeout if the socket has no read timeout. */
  private static final int HANDSHAKE_MILLIS = 2_000;

  private static final int GOODBYE_MILLIS = 200;
  private static final int MOST_UNREAD = 16_384;

  private final SSLContext context;
  private final boolean calling;
  private final Object handshake =
      new Object(); // not the socket itself, which close() locks and must not wait for
  private @Nullable SSLSocket secured;
  private volatile @Nullable Thread layering;

  /**
   * Creates an unconnected socket.
   *
   * @param calling whether this end initiates the connection
   */
  TlsSocket(SSLContext context, boolean calling) {
    this.context = context;
    this.calling = calling;
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return isLayer() ? super.getInputStream() : secured().getInputStream();
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    return isLayer() ? super.getOutputStream() : secured().getOutputStream();
  }

  /** Whether the caller is the TLS layer itself, which needs the raw streams. */
  private boolean isLayer() {
    return Thread.currentThread().equals(layering);
  }

  private SSLSocket secured() throws IOException {
    synchronized (handshake) {
      if (secured == null) {
        secured = shakeHands();
      }
      return secured;
    }
  }

  private SSLSocket shakeHands() throws IOException {
    SSLSocket socket = layer();
    int patience = getSoTimeout();
    setSoTimeout(patience == 0 ? HANDSHAKE_MILLIS : patience);
    try {
      socket.startHandshake();
    } catch (IOException refused) {
      awaitEnd();
      throw refused;
    }
    setSoTimeout(patience);
    return socket;
  }

  /** The first name in the peer's certificate; empty if the peer has not presented one yet. */
  Optional<String> peer() {
    synchronized (handshake) {
      return secured == null ? Optional.empty() : peer(secured);
    }
  }

  private static Optional<String> peer(SSLSocket secured) {
    try {
      return secured.getSession().getPeerCertificates()[0] instanceof X509Certificate shown
          ? PeerNames.of(shown).stream().findFirst()
          : Optional.empty();
    } catch (SSLPeerUnverifiedException | CertificateParsingException nameless) {
      return Optional.empty();
    }
  }

  /** Lets the peer read why it was refused. Closing immediately with unread data would reset the connection. */
  private void awaitEnd() {
    try {
      shutdownOutput();
      setSoTimeout(GOODBYE_MILLIS);
      super.getInputStream().readNBytes(MOST_UNREAD);
    } catch (IOException ended) {
      TlsLog.LOG.trace("refused", ended);
    }
  }

  private SSLSocket layer() throws IOException {
    layering = Thread.currentThread();
    try {
      SSLSocket socket = (SSLSocket) context
          .getSocketFactory()
          .createSocket(this, getInetAddress().getHostAddress(), getPort(), false);
      socket.setEnabledProtocols(PROTOCOLS);
      socket.setUseClientMode(calling);
      socket.setNeedClientAuth(!calling);
      return socket;
    } finally {
      layering = null;
    }
  }
}
