package io.supervised.engine.cluster.tls;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Explains why a TLS handshake failed. */
public final class HandshakeFailure {

  private static final String ALERT = "Received fatal alert: ";

  private HandshakeFailure() {}

  /** The reason why either end refused the handshake; empty if the connection merely ended or timed out. */
  public static Optional<String> reason(IOException failed) {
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
    String message = String.valueOf(failed.getMessage());
    int alert = message.indexOf(ALERT); // newer JDKs add a prefix
    if (alert >= 0) {
      return Optional.of("it rejected this node with '" + message.substring(alert + ALERT.length())
          + "'; its log has the reason");
    }
    if (isClosedByPeer(failed)) {
      return Optional.empty();
    }
    return Optional.of(isNotTls(message) ? "it does not use TLS" : message);
  }

  /** Whether the other end has closed the connection. */
  public static boolean isClosedByPeer(IOException failed) {
    return causes(failed)
        .anyMatch(cause -> cause instanceof EOFException || cause instanceof SocketException);
  }

  /** Matches the JDK's messages for bytes that are not TLS, some of which resemble the oldest SSL versions. */
  private static boolean isNotTls(String message) {
    return message.contains("Unsupported or unrecognized") || message.contains("SSL V2.0");
  }

  private static Stream<Throwable> causes(Throwable failed) {
    return Stream.iterate(failed, cause -> cause != null, Throwable::getCause);
  }
}
