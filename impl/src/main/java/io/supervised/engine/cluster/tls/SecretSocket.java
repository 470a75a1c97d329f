package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketImpl;

/** A socket that hands out its streams only after a {@link SecretHandshake}, which runs on the first request, within the read timeout. */
final class SecretSocket extends Socket {

  /** The handshake timeout if the socket has no read timeout. */
  private static final int HANDSHAKE_MILLIS = 2_000;

  private final SecretHandshake handshake;
  private final boolean clientMode;

  /** Not the socket itself, which {@link #close} locks. */
  private final Object lock = new Object();

  private boolean authenticated; // guarded by lock

  SecretSocket(SecretHandshake handshake, boolean clientMode) {
    this.handshake = handshake;
    this.clientMode = clientMode;
  }

  SecretSocket(SocketImpl transport, SecretHandshake handshake, boolean clientMode)
      throws IOException {
    super(transport);
    this.handshake = handshake;
    this.clientMode = clientMode;
  }

  @Override
  public InputStream getInputStream() throws IOException {
    authenticate();
    return super.getInputStream();
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    authenticate();
    return super.getOutputStream();
  }

  private void authenticate() throws IOException {
    synchronized (lock) {
      if (authenticated) {
        return;
      }
      int readTimeout = getSoTimeout();
      setSoTimeout(readTimeout == 0 ? HANDSHAKE_MILLIS : readTimeout);
      if (clientMode) {
        handshake.asClient(
            super.getInputStream(),
            super.getOutputStream(),
            new InetSocketAddress(getInetAddress(), getPort()));
      } else {
        handshake.asServer(
            super.getInputStream(),
            super.getOutputStream(),
            new InetSocketAddress(getLocalAddress(), getLocalPort()));
      }
      setSoTimeout(readTimeout);
      authenticated = true;
    }
  }
}
