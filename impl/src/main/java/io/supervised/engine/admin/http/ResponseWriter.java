package io.supervised.engine.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;

/**
 * Sends a response and completes the exchange. If sending throws, the exchange stays incomplete and the server drops the connection.
 *
 * @param limit how long one write may wait for the client
 */
record ResponseWriter(HttpExchange exchange, StallGuard stalls, Duration limit) {

  private static final long NO_BODY = -1;
  private static final long CHUNKED = 0;

  void send(Response response) throws IOException {
    if (response instanceof Response.Value value) {
      String accepted = Objects.toString(exchange.getRequestHeaders().getFirst("Accept"), "");
      boolean table = accepted.startsWith("text/plain");
      byte[] body = (table ? TextTable.of(value.value()) : Json.of(value.value())).getBytes(UTF_8);
      String type = (table ? "text/plain" : "application/json") + "; charset=utf-8";
      send(value.status(), type, body.length, out -> out.write(body));
    } else if (response instanceof Response.Streamed streamed) {
      send(200, streamed.contentType(), CHUNKED, streamed.body());
    } else if (response instanceof Response.Empty empty) {
      stalls.within(limit, () -> exchange.sendResponseHeaders(empty.status(), NO_BODY));
    }
    stalls.within(limit, exchange::close);
  }

  /** A browser runs only this endpoint's scripts, embeds the page nowhere, and caches nothing. */
  private void send(int status, String type, long length, Response.Body body) throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set("Content-Type", type);
    headers.set(
        "Content-Security-Policy", "default-src 'self'; img-src data:; frame-ancestors 'none'");
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Cache-Control", "no-store");
    boolean head = exchange.getRequestMethod().equals("HEAD");
    stalls.within(limit, () -> exchange.sendResponseHeaders(status, head ? NO_BODY : length));
    if (!head) {
      body.writeTo(stalls.guard(exchange.getResponseBody(), limit));
    }
  }
}
