package io.supervised.engine.cluster.tls;

import io.supervised.engine.base.failure.MessageParser;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Explains why a handshake failed. */
public final class HandshakeFailure {

  private HandshakeFailure() {}

  /** The reason why either end refused the handshake; empty if the connection merely ended or timed out. */
  public static Optional<String> reason(IOException failed) {
    if (failed instanceof SecretHandshake.RefusedException) {
      return Optional.of(String.valueOf(failed.getMessage()));
    }
    if (!(failed instanceof SSLException)
        || causes(failed).anyMatch(cause -> cause instanceof SocketTimeoutException)) {
      return Optional.empty();
    }
    Optional<String> certificate = causes(failed)
        .filter(CertificateException.class::isInstance)
        .map(cause -> String.valueOf(cause.getMessage()))
        .reduce((outer, inner) -> inner);
    if (certificate.isPresent()) {
      return certificate;
    }
    Optional<String> alert = MessageParser.tlsAlertOf(failed);
    if (alert.isPresent()) {
      return Optional.of(
          "it rejected this node with '" + alert.get() + "'; its log has the reason");
    }
    if (isClosedByPeer(failed)) {
      return Optional.empty();
    }
    return Optional.of(
        MessageParser.isNotTls(failed)
            ? "it does not use TLS"
            : String.valueOf(failed.getMessage()));
  }

  /** Whether the other end has closed the connection. */
  public static boolean isClosedByPeer(IOException failed) {
    return causes(failed)
        .anyMatch(cause -> cause instanceof EOFException || cause instanceof SocketException);
  }

  private static Stream<Throwable> causes(Throwable failed) {
    return Stream.iterate(failed, cause -> cause != null, Throwable::getCause);
  }
}
