package io.supervised.engine.admin.http;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.node.options.AdminOptions;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;

/** Runs the JDK's HTTP server with a thread for each request, so that no request queues behind another. */
public final class AdminServer implements AutoCloseable {

  private static final int BACKLOG = 512;

  private final HttpServer server;
  private final ExecutorService threads;
  private final ScheduledExecutorService watchdog;

  /**
   * Starts to listen on the first free port.
   *
   * @param tls empty for plain HTTP
   * @param loader the context class loader of all threads
   * @param nanoTime the clock for time limits
   */
  public AdminServer(
      AdminOptions options,
      Optional<SSLContext> tls,
      AdminRouteTable routes,
      ClassLoader loader,
      LongSupplier nanoTime)
      throws IOException {
    server = bind(options, tls);
    ThreadFactory factory = DaemonThreads.factory("supervised-admin", loader);
    threads = Executors.newCachedThreadPool(factory);
    watchdog = Executors.newSingleThreadScheduledExecutor(factory);
    StallGuard stalls = new StallGuard(nanoTime);
    var _ = watchdog.scheduleWithFixedDelay(stalls::disconnectOverdue, 1, 1, TimeUnit.SECONDS);
    AdminDispatcher dispatcher = new AdminDispatcher(routes, new AccessControl(options), stalls);
    server.setExecutor(exchange -> threads.execute(() -> {
      stalls.begin(AdminDispatcher.STALL_LIMIT);
      try {
        exchange.run();
      } finally {
        stalls.end();
      }
    }));
    server.createContext("/", exchange -> {
      stalls.end(); // the handshake and the headers are complete
      dispatcher.dispatch(exchange);
    });
    server.start();
  }

  private static HttpServer bind(AdminOptions options, Optional<SSLContext> tls)
      throws IOException {
    for (int port = options.port(); ; port++) {
      try {
        InetSocketAddress address = new InetSocketAddress(options.address(), port);
        if (tls.isEmpty()) {
          return HttpServer.create(address, BACKLOG);
        }
        HttpsServer secure = HttpsServer.create(address, BACKLOG);
        secure.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
        return secure;
      } catch (BindException taken) {
        if (port == options.port() + AdminOptions.PORTS - 1) {
          throw taken;
        }
      }
    }
  }

  /** Returns the URL of the page. */
  public String url() {
    InetSocketAddress address = server.getAddress();
    String host = address.getAddress().getHostAddress();
    return (server instanceof HttpsServer ? "https://" : "http://")
        + (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort() + "/";
  }

  @Override
  public void close() {
    threads.shutdownNow(); // first: closing a TLS connection waits for a thread that writes to it
    server.stop(0);
    watchdog.shutdownNow();
  }
}
