package io.supervised.engine.cluster.tls;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketImpl;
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

  private static final int LINGER_MILLIS = 200;
  private static final int MAX_DRAINED_BYTES = 16_384;

  /** Unbuffered, TLS makes one system call for the header of each record, and another for its content. */
  private static final int READ_BUFFER_BYTES = 64 << 10;

  private final SSLContext context;
  private final boolean clientMode;
  private final Object handshake =
      new Object(); // not the socket itself, which close() locks and must not wait for
  private @Nullable SSLSocket secured;
  private volatile @Nullable Thread layering;

  /**
   * Creates an unconnected socket.
   *
   * @param clientMode whether this end initiates the connection
   */
  TlsSocket(SSLContext context, boolean clientMode) {
    this.context = context;
    this.clientMode = clientMode;
  }

  TlsSocket(SocketImpl transport, SSLContext context, boolean clientMode) throws IOException {
    super(transport);
    this.context = context;
    this.clientMode = clientMode;
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return isLayer()
        ? new BufferedInputStream(super.getInputStream(), READ_BUFFER_BYTES)
        : secured().getInputStream();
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
        secured = performHandshake();
      }
      return secured;
    }
  }

  private SSLSocket performHandshake() throws IOException {
    SSLSocket socket = layer();
    int readTimeout = getSoTimeout();
    setSoTimeout(readTimeout == 0 ? HANDSHAKE_MILLIS : readTimeout);
    try {
      socket.startHandshake();
    } catch (IOException refused) {
      awaitPeerClose();
      throw refused;
    }
    setSoTimeout(readTimeout);
    return socket;
  }

  /** The first name in the peer's certificate; empty if the peer has not presented one yet. */
  Optional<String> peerName() {
    synchronized (handshake) {
      return secured == null ? Optional.empty() : peerName(secured);
    }
  }

  private static Optional<String> peerName(SSLSocket secured) {
    try {
      return secured.getSession().getPeerCertificates()[0] instanceof X509Certificate presented
          ? PeerNames.of(presented).stream().findFirst()
          : Optional.empty();
    } catch (SSLPeerUnverifiedException | CertificateParsingException nameless) {
      return Optional.empty();
    }
  }

  /** Lets the peer read why it was refused. Closing immediately with unread data would reset the connection. */
  private void awaitPeerClose() {
    try {
      shutdownOutput();
      setSoTimeout(LINGER_MILLIS);
      super.getInputStream().readNBytes(MAX_DRAINED_BYTES);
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
      socket.setUseClientMode(clientMode);
      socket.setNeedClientAuth(!clientMode);
      return socket;
    } finally {
      layering = null;
    }
  }
}
