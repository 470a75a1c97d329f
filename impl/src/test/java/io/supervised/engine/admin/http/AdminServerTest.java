package io.supervised.engine.admin.http;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdminServerTest {

  private static final String TOKEN = "only-for-operators";

  private final AtomicLong nanos = new AtomicLong();
  private final Semaphore slow = new Semaphore(0);
  private final List<Socket> sockets = new ArrayList<>();
  private AdminServer server;

  @BeforeEach
  void start() throws IOException {
    AdminRouteTable routes = new AdminRouteTable();
    routes.get("/live", Permission.PUBLIC, request -> Response.empty(200));
    routes.get("/echo/{path}", Permission.READ, request -> Response.of(request.parameters()));
    routes.get("/slow", Permission.READ, request -> {
      slow.acquireUninterruptibly();
      return Response.of(Thread.interrupted() ? "interrupted" : "undisturbed");
    });
    routes.post("/drain", request -> Response.of("drained"), "wait");
    server = new AdminServer(
        new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(TOKEN), false),
        Optional.empty(),
        routes,
        getClass().getClassLoader(),
        nanos::get);
  }

  @AfterEach
  void stop() throws IOException {
    slow.release(AdminDispatcher.MAX_REQUESTS);
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  private Socket send(String text) throws IOException {
    Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), URI.create(server.url()).getPort());
    sockets.add(socket);
    socket.setSoTimeout((int) SOON.toMillis());
    socket.getOutputStream().write(text.getBytes(UTF_8));
    return socket;
  }

  private Socket request(String line, String token) throws IOException {
    return send(line + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAuthorization: bearer "
        + token + "\r\n\r\n");
  }

  private static String answer(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), UTF_8);
  }

  @Test
  void stalled_clients_and_slow_routes_do_not_block_a_probe() throws IOException {
    for (int i = 0; i < AdminDispatcher.MAX_REQUESTS; i++) {
      request("GET /slow", TOKEN);
    }
    await().atMost(SOON).until(() -> slow.getQueueLength() == AdminDispatcher.MAX_REQUESTS);
    assertThat(answer(request("GET /slow", TOKEN))).contains("SUPV01103");
    for (int i = 0; i < StallGuard.MAX_WAITING + 10; i++) {
      send("GET /live HTTP/1.1\r\n");
    }
    nanos.incrementAndGet();
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> answer(request("HEAD /live", "")).startsWith("HTTP/1.1 200"));
  }

  @Test
  void a_stalled_client_is_disconnected_but_a_slow_route_finishes() throws IOException {
    Socket patient = request("GET /slow", TOKEN);
    await().atMost(SOON).until(slow::hasQueuedThreads);
    for (Socket stalled :
        List.of(send("GET /li"), send("POST /drain HTTP/1.1\r\nContent-Length: 9\r\n\r\n"))) {
      stalled.setSoTimeout(50);
      await().atMost(SOON).ignoreException(SocketTimeoutException.class).until(() -> {
        nanos.addAndGet(AdminDispatcher.STALL_LIMIT.toNanos());
        return isClosed(stalled);
      });
    }
    slow.release();
    assertThat(answer(patient)).contains("undisturbed");
  }

  private static boolean isClosed(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read(new byte[1024]) < 0;
    } catch (SocketException reset) {
      return true;
    }
  }

  @Test
  void a_plus_sign_is_a_space_in_the_query_only() throws IOException {
    assertThat(answer(request("GET /echo/a+b%2Fc?query=New+York%2B", TOKEN)))
        .contains("\"path\":\"a+b/c\"", "\"query\":\"New York+\"");
  }

  @Test
  void a_write_request_is_understood_completely_or_refused() throws IOException {
    assertThat(answer(request("POST /drain?wait=5s", TOKEN))).contains("drained");
    assertThat(answer(request("POST /drain?node=b", TOKEN))).contains("SUPV01101");
    assertThat(answer(request("POST /drain/b", TOKEN))).contains("SUPV01102");
  }

  @Test
  void a_refused_write_request_is_logged_without_a_misplaced_token() throws IOException {
    List<String> lines = new CopyOnWriteArrayList<>();
    // not a LogBook: the threads of the JDK's server inherit nothing from the test
    Handler handler = new StreamHandler() {
      @Override
      public synchronized void publish(LogRecord entry) {
        lines.add(entry.getMessage());
      }
    };
    Logger logger = Logger.getLogger("io.supervised.admin");
    logger.addHandler(handler);
    try {
      assertThat(answer(request("POST /audited?token=" + TOKEN, ""))).startsWith("HTTP/1.1 403");
    } finally {
      logger.removeHandler(handler);
    }
    assertThat(lines)
        .filteredOn(line -> line.contains("/audited"))
        .singleElement()
        .asString()
        .contains("SUPV00392", "403")
        .doesNotContain(TOKEN);
  }
}
