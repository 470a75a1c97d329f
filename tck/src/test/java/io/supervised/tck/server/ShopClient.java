package io.supervised.tck.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.launcher.TimeFactor;
import io.supervised.tck.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Calls the application on one node.
 *
 * @param user empty for no login
 */
record ShopClient(int port, String user) {

  static final String PASSWORD = "test-password";

  /** Longer than any call. */
  private static final Duration LIMIT = TimeFactor.seconds(90);

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** The answer to a request. */
  record Reply(int status, String body) {

    /** Whether the manual tells a client to repeat the request. */
    boolean isTemporary() {
      return status == 503 || status == 504;
    }

    /** The body, which must come with the status 200. */
    String ok() {
      assertThat(status).as(body).isEqualTo(200);
      return body;
    }

    /** A member of a JSON body, or the empty text. */
    String member(String name) {
      return members(name).stream().findFirst().orElse("");
    }

    /** All members of that name in a JSON body, at any depth. */
    List<String> members(String name) {
      return Pattern.compile('"' + name + "\":\"?([\\w-]+)")
          .matcher(ok())
          .results()
          .map(member -> member.group(1))
          .toList();
    }

    @Override
    public String toString() {
      return status + " " + body;
    }
  }

  /** A request, whose idempotency key and JSON body may be empty. */
  record Request(String method, String path, String key, String json) {

    static Request get(String path) {
      return new Request("GET", path, "", "");
    }

    static Request restock(String sku, int quantity) {
      return new Request("POST", "stock/" + sku, "delivery", "{\"quantity\":" + quantity + "}");
    }

    static Request place(String order, String sku, int quantity) {
      return new Request(
          "PUT",
          "orders/" + order,
          "",
          "{\"sku\":\"%s\",\"quantity\":%d}".formatted(sku, quantity));
    }

    static Request change(String order, String sku, int quantity) {
      return new Request(
          "PUT", "orders/" + order + "/item", "", place(order, sku, quantity).json());
    }

    static Request email(String address) {
      return new Request("PUT", "customers/me", "", "{\"email\":\"" + address + "\"}");
    }

    /** A command for {@code SavingsOffice}. */
    static Request savings(String command) {
      return get("units/savings?q=" + command);
    }

    static Request pay(String order, String key) {
      return new Request("POST", "orders/" + order + "/payment", key, "");
    }
  }

  ShopClient as(String other) {
    return new ShopClient(port, other);
  }

  Reply get(String path) {
    return send(Request.get(path));
  }

  /** Repeats a request until its answer is final. */
  Reply send(Request request) {
    AtomicReference<Reply> reply = new AtomicReference<>(sendOnce(request));
    if (reply.get().isTemporary()) {
      Eventually.holds(() -> {
        reply.set(sendOnce(request));
        assertThat(reply.get().isTemporary()).as("%s: %s", request, reply).isFalse();
      });
    }
    return reply.get();
  }

  /**
   * Sends a request.
   *
   * @throws IllegalStateException if the node does not answer
   */
  Reply sendOnce(Request request) {
    HttpResponse<String> response = exchange(request, BodyHandlers.ofString());
    return new Reply(response.statusCode(), response.body());
  }

  /** Opens an event stream, and leaves it after its first event or heartbeat. */
  Reply firstEvent(String path) {
    HttpResponse<Stream<String>> response = exchange(Request.get(path), BodyHandlers.ofLines());
    try (Stream<String> lines = response.body()) {
      return new Reply(
          response.statusCode(),
          lines
              .filter(line -> line.startsWith("data:") || line.contains("heartbeat"))
              .findFirst()
              .orElse(""));
    }
  }

  /** Opens an event stream, and reads it until it is closed. */
  Events events(String path) {
    Events events = new Events();
    HttpResponse<Flow.Publisher<List<ByteBuffer>>> response =
        exchange(Request.get(path), BodyHandlers.ofPublisher());
    assertThat(response.statusCode()).as(path).isEqualTo(200);
    response.body().subscribe(BodySubscribers.fromLineSubscriber(events));
    return events;
  }

  /** The receiving end of an event stream. */
  static final class Events implements Flow.Subscriber<String>, AutoCloseable {
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private volatile String last = "";

    /** The line with the data of the latest event; empty before the first. */
    String last() {
      return last;
    }

    @Override
    public void onSubscribe(Flow.Subscription lines) {
      subscription.complete(lines);
      lines.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(String line) {
      if (line.startsWith("data:")) {
        last = line;
      }
    }

    @Override
    public void onError(Throwable failure) {
      last = "failed: " + failure;
    }

    @Override
    public void onComplete() {
      last = "ended";
    }

    @Override
    public void close() {
      var _ = subscription.thenAccept(Flow.Subscription::cancel);
    }
  }

  private <T> HttpResponse<T> exchange(Request request, HttpResponse.BodyHandler<T> body) {
    HttpRequest.Builder http = HttpRequest.newBuilder(uri("http", request.path()))
        .timeout(LIMIT)
        .method(request.method(), BodyPublishers.ofString(request.json()))
        .header("Content-Type", "application/json");
    if (!request.key().isEmpty()) {
      http.header("Idempotency-Key", request.key());
    }
    if (!user.isEmpty()) {
      http.header("Authorization", login());
    }
    try {
      return HTTP.send(http.build(), body);
    } catch (IOException unreachable) {
      throw new IllegalStateException(request + ": " + unreachable, unreachable);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stop);
    }
  }

  /** Opens a WebSocket, sends one message, and returns the answer. */
  String askSocket(String path, String message) throws Exception {
    Answer answer = new Answer();
    WebSocket.Builder builder = HTTP.newWebSocketBuilder().connectTimeout(LIMIT);
    if (!user.isEmpty()) {
      builder.header("Authorization", login());
    }
    WebSocket socket = builder.buildAsync(uri("ws", path), answer).get();
    try {
      socket.sendText(message, true).get();
      return answer.text.get(LIMIT.toSeconds(), SECONDS);
    } finally {
      socket.abort();
    }
  }

  private URI uri(String scheme, String path) {
    return URI.create(scheme + "://127.0.0.1:" + port + "/shop/" + path);
  }

  private String login() {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8));
  }

  private static final class Answer implements WebSocket.Listener {
    private final StringBuilder parts = new StringBuilder();
    private final CompletableFuture<String> text = new CompletableFuture<>();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      parts.append(part);
      if (last) {
        text.complete(parts.toString());
      }
      return WebSocket.Listener.super.onText(socket, part, last);
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
      text.completeExceptionally(new IOException("closed: " + status + " " + reason));
      return WebSocket.Listener.super.onClose(socket, status, reason);
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      text.completeExceptionally(error);
    }
  }
}
