package io.supervised.engine.cluster.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Lets both ends of a connection prove that they know a random secret. It protects nothing after that, which suffices on loopback,
 * where other users can neither read nor alter a connection. Thread-safe.
 *
 * <p>The client sends {@link #MAGIC} and a nonce. The server replies with the same, and its proof; the client then sends its own. A proof is
 * an HMAC over the role, both nonces and the server's address, so that a listener at another port cannot relay it.
 */
final class SecretHandshake {

  private static final byte[] MAGIC = "SUPS".getBytes(US_ASCII);
  private static final String ALGORITHM = "HmacSHA256";
  private static final int NONCE_BYTES = 16;
  private static final int PROOF_BYTES = 32;
  private static final int MAX_DRAINED_BYTES = 16_384;
  private static final byte SERVER = 1;
  private static final byte CLIENT = 2;

  private final SecureRandom random = new SecureRandom();
  private final SecretKeySpec key;
  private final byte[] notice;

  /** The other end has responded, and does not know the secret. */
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedException(String reason) {
      super(reason);
    }
  }

  /** The notice is the reply to a client that begins with anything else than this handshake. */
  SecretHandshake(byte[] secret, byte[] notice) {
    this.key = new SecretKeySpec(secret, ALGORITHM);
    this.notice = notice.clone();
  }

  void asClient(InputStream in, OutputStream out, InetSocketAddress server) throws IOException {
    byte[] own = nonce();
    out.write(
        ByteBuffer.allocate(MAGIC.length + NONCE_BYTES).put(MAGIC).put(own).array());
    if (!Arrays.equals(read(in, MAGIC.length), MAGIC)) {
      throw withoutSecret();
    }
    byte[] other = read(in, NONCE_BYTES);
    verify(in, proof(SERVER, own, other, server));
    out.write(proof(CLIENT, own, other, server));
  }

  void asServer(InputStream in, OutputStream out, InetSocketAddress server) throws IOException {
    if (!Arrays.equals(read(in, MAGIC.length), MAGIC)) {
      out.write(notice);
      in.readNBytes(MAX_DRAINED_BYTES); // closing with unread data would reset the connection
      throw withoutSecret();
    }
    byte[] other = read(in, NONCE_BYTES);
    byte[] own = nonce();
    out.write(ByteBuffer.allocate(MAGIC.length + NONCE_BYTES + PROOF_BYTES)
        .put(MAGIC)
        .put(own)
        .put(proof(SERVER, other, own, server))
        .array());
    verify(in, proof(CLIENT, other, own, server));
  }

  private static RefusedException withoutSecret() {
    return new RefusedException("it does not use a generated secret");
  }

  private static void verify(InputStream in, byte[] expected) throws IOException {
    if (!MessageDigest.isEqual(read(in, PROOF_BYTES), expected)) {
      throw new RefusedException("it has another generated secret, probably that of another user");
    }
  }

  private byte[] proof(
      byte role, byte[] clientNonce, byte[] serverNonce, InetSocketAddress server) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      mac.update(role);
      mac.update(clientNonce);
      mac.update(serverNonce);
      mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(server.getPort()).array());
      return mac.doFinal(server.getAddress().getAddress());
    } catch (GeneralSecurityException impossible) { // every JDK has the algorithm
      throw new IllegalStateException(impossible);
    }
  }

  private byte[] nonce() {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    return nonce;
  }

  private static byte[] read(InputStream in, int length) throws IOException {
    byte[] bytes = new byte[length];
    new DataInputStream(in).readFully(bytes);
    return bytes;
  }
}
