package io.supervised.engine.admin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.admin.http.TextTable;
import io.supervised.engine.cluster.tls.ServerCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends requests to the admin endpoint. Methods throw {@link CommandFailure}: with the node's message if it refuses the request, or with
 * {@link ExitCodes#UNREACHABLE} if it does not answer. A POST is never sent twice.
 */
final class AdminClient {

  /** The additional time for a request that waits for a child's turn. */
  static final Duration CHILD_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int HIGHEST_PORT = 65_535;

  private final String url;
  private final String token;
  private final String cacert;
  private final boolean printsJson;
  private boolean json;
  private Duration readTimeout = TIMEOUT;

  AdminClient(RootCommand options) {
    this.url = baseUrl(options.url.strip());
    this.token = options.token.replace("\uFEFF", "").strip();
    this.printsJson = options.json;
    this.json = options.json;
    this.cacert = options.cacert;
    if (token.chars().anyMatch(Character::isISOControl)) {
      throw new CommandFailure(
          ExitCodes.USAGE, "The token contains a line break or a control character");
    }
  }

  /** The message omits the value, which may contain a password. */
  private static String baseUrl(String text) {
    try {
      URL url = new URI(text).toURL();
      if (url.getProtocol().matches("https?")
          && !url.getHost().isEmpty()
          && url.getPort() <= HIGHEST_PORT
          && url.getUserInfo() == null
          && url.getQuery() == null) {
        return text.replaceFirst("/?(#.*)?$", "/");
      }
    } catch (URISyntaxException | IOException | IllegalArgumentException malformed) {
      // reported below
    }
    throw new CommandFailure(
        ExitCodes.USAGE,
        "--url or SUPERVISED_ADMIN_URL is not valid: give http://HOST:PORT or https://HOST:PORT");
  }

  /** Lets the node stay silent for this long, at most 24 days, in addition to the usual 30 seconds. */
  AdminClient withExtraTimeout(Duration extra) {
    readTimeout = TIMEOUT.plus(extra);
    return this;
  }

  /** Requests JSON even if the command prints tables. */
  AdminClient withJson() {
    json = true;
    return this;
  }

  String get(Target target) {
    return exchange(target, connection -> text(body(connection)));
  }

  /** Returns true for a success, and false for status 503. */
  boolean probe(Target target) {
    return exchange(target, connection -> {
      if (connection.getResponseCode() == HttpURLConnection.HTTP_UNAVAILABLE) {
        return false;
      }
      body(connection).close();
      return true;
    });
  }

  String post(Target target) {
    return exchange(target, connection -> {
      connection.setDoOutput(true);
      connection.setFixedLengthStreamingMode(0); // otherwise the JDK repeats a failed POST
      connection.getOutputStream().close();
      return text(body(connection));
    });
  }

  /** Streams the response to a GET. A read fails if the node aborts the response. The caller closes the stream. */
  InputStream download(Target target) {
    return exchange(target, this::body);
  }

  /** Streams a POST body of any length, and then the response. The caller closes both streams. */
  InputStream upload(Target target, InputStream content) {
    try {
      return tryUpload(target, content);
    } catch (IOException lost) {
      throw new CommandFailure(
          ExitCodes.UNREACHABLE,
          "No response from " + url + ": " + lost.getMessage()
              + ". Check whether the command took effect");
    }
  }

  /** As {@link #upload}, but leaves it to the caller to explain a connection that is lost during the request. */
  InputStream tryUpload(Target target, InputStream content) throws IOException {
    get(Target.of("api", "token")); // a refusal during the upload would look like a lost connection
    HttpURLConnection connection = connect(target);
    connection.setDoOutput(true);
    connection.setChunkedStreamingMode(CHUNK_BYTES);
    connection.setRequestProperty("Content-Type", "application/octet-stream");
    OutputStream out = connection.getOutputStream();
    try {
      content.transferTo(out);
    } catch (IOException | RuntimeException failed) {
      connection.disconnect(); // closing the stream would mark the body as complete
      throw failed;
    }
    out.close();
    return body(connection);
  }

  private interface Exchange<T> {
    T over(HttpURLConnection connection) throws IOException;
  }

  private HttpURLConnection connect(Target target) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url + target.encoded()).toURL().openConnection();
    if (connection instanceof HttpsURLConnection secure && !cacert.isEmpty()) {
      secure.setSSLSocketFactory(trustedSockets());
    }
    connection.setConnectTimeout(Math.toIntExact(TIMEOUT.toMillis()));
    connection.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
    connection.setRequestProperty("Accept", json ? "application/json" : "text/plain");
    if (!token.isEmpty()) {
      connection.setRequestProperty("Authorization", "Bearer " + token);
    }
    return connection;
  }

  private <T> T exchange(Target target, Exchange<T> exchange) {
    try {
      return exchange.over(connect(target));
    } catch (SSLException untrusted) {
      throw new CommandFailure(
          ExitCodes.UNREACHABLE,
          "No TLS connection to " + url + ": " + untrusted.getMessage()
              + ". Check the scheme and host name in --url, and give the CA certificate with --cacert");
    } catch (IOException noResponse) {
      throw new CommandFailure(
          ExitCodes.UNREACHABLE,
          "No response from " + url + ": " + noResponse.getMessage()
              + ". Set supervised.admin.port on a node, and give its address with --url or SUPERVISED_ADMIN_URL (https:// if it uses TLS)");
    }
  }

  private SSLSocketFactory trustedSockets() {
    try {
      return ServerCertificate.trusting(Path.of(cacert));
    } catch (GeneralSecurityException | IOException | InvalidPathException unusable) {
      throw new CommandFailure(ExitCodes.USAGE, "--cacert is not valid: " + unusable.getMessage());
    }
  }

  private InputStream body(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    if (status / 100 == 2) {
      return connection.getInputStream();
    }
    InputStream error = connection.getErrorStream();
    String message = error == null ? "" : text(error).strip();
    if (json
        && !printsJson
        && String.valueOf(connection.getContentType()).startsWith("application/json")) {
      message =
          TextTable.of(Map.of("error", new JsonAnswer(message).text("/error"))).strip();
    }
    throw new CommandFailure(
        ExitCodes.FAILED,
        message.isEmpty() ? "The server answered with HTTP status " + status : message);
  }

  private static String text(InputStream body) throws IOException {
    try (body) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }
}
