package hello.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.Supervised;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

@Supervised(everyNode = true)
public class Endpoint {

  @Inject
  TicketNumbers numbers;

  private ExecutorService threads;
  private HttpServer server;

  @PostConstruct
  void open() {
    Config config = ConfigProvider.getConfig();
    String host = config.getOptionalValue("endpoint.host", String.class).orElse("127.0.0.1");
    int port = config.getValue("endpoint.port", Integer.class);
    try {
      server = HttpServer.create(new InetSocketAddress(host, port), 0);
    } catch (IOException portInUse) {
      throw new UncheckedIOException(portInUse); // the node tries again, with a backoff
    }
    threads = new ThreadPoolExecutor(
        0, 50, 1, MINUTES, new SynchronousQueue<>(), new ThreadPoolExecutor.CallerRunsPolicy());
    server.setExecutor(threads);
    server.createContext("/tickets", this::handle);
    server.start();
  }

  @PreDestroy
  void close() {
    server.stop(1); // gives open requests a second
    threads.shutdownNow();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    if (!exchange.getRequestMethod().equals("POST")
        || key == null
        || !key.matches("[\\w-]{1,64}")) {
      reply(exchange, 400, "Send a POST request with an Idempotency-Key");
      return;
    }
    try {
      reply(exchange, 200, Long.toString(numbers.draw(key)));
    } catch (NotExecutedException refused) {
      reply(exchange, 503, "Repeat the request with the same key");
    } catch (OutcomeUnknownException maybeDrawn) {
      reply(exchange, 504, "Repeat the request with the same key");
    }
  }

  private static void reply(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(text.getBytes(UTF_8));
    }
  }
}
