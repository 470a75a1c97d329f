package io.supervised.tck.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Asks the applications of a node by HTTP. */
final class Questions {

  /** Concurrent responses on one HTTP/2 connection can block Open Liberty's write queue for ever. */
  private final HttpClient client = HttpClient.newBuilder()
      .version(HttpClient.Version.HTTP_1_1)
      .connectTimeout(Duration.ofSeconds(30))
      .build();

  private final int port;

  Questions(int port) {
    this.port = port;
  }

  /**
   * What an application says to a question.
   *
   * @throws IllegalStateException if it can't be reached, or says that it failed
   */
  String ask(String application, String question) {
    return get(application + "/answer?q=" + URLEncoder.encode(question, UTF_8));
  }

  String get(String path) {
    return good(path, answer(request(path)));
  }

  /** The same as a part of a trace, whose id has 32 hexadecimal digits. */
  String get(String path, String trace) {
    String context = "00-" + trace + "-00f067aa0ba902b7-01";
    return good(path, answer(request(path).header("traceparent", context)));
  }

  /** Sends JSON, and returns the body of a successful response. */
  String send(String method, String path, String json) {
    return good(
        path,
        answer(request(path)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(json))));
  }

  /** What a server says of its health, good or bad. */
  String health(String probe) {
    return answer(request("health/" + probe)).body();
  }

  private static String good(String path, HttpResponse<String> response) {
    if (response.statusCode() != 200 && response.statusCode() != 204) {
      throw new IllegalStateException(path + ": " + response.statusCode() + " " + response.body());
    }
    return response.body();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
        .timeout(Duration.ofSeconds(90)); // longer than any call
  }

  private HttpResponse<String> answer(HttpRequest.Builder builder) {
    HttpRequest request = builder.build();
    try {
      return client.send(request, BodyHandlers.ofString());
    } catch (IOException unreachable) {
      throw new IllegalStateException(request.uri() + ": " + unreachable, unreachable);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stop);
    }
  }

  /** Whether an application answers at all. */
  boolean isThere(String application) {
    try {
      ask(application, "nodes");
      return true;
    } catch (IllegalStateException notYet) {
      return false;
    }
  }
}
