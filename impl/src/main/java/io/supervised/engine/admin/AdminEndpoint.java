package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.AdminServer;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.node.options.AdminOptions;
import java.io.IOException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The admin endpoint of a node. A node that cannot open it logs the reason and runs without it. */
public record AdminEndpoint(AdminServer server) implements AutoCloseable {

  /**
   * Starts to listen; empty if no port is free or the JDK's HTTP server is not visible.
   *
   * @param tls empty for plain HTTP
   * @param loader the context class loader of all threads
   */
  public static Optional<AdminEndpoint> open(
      AdminOptions options, Optional<SSLContext> tls, AdminRouteTable routes, ClassLoader loader) {
    try {
      AdminEndpoint endpoint =
          new AdminEndpoint(new AdminServer(options, tls, routes, loader, System::nanoTime));
      AdminLog.LOG.open(
          endpoint.url(),
          options.token().isPresent()
              ? "all requests but the probes require the token"
              : "it is read-only because supervised.admin.token is not set");
      return Optional.of(endpoint);
    } catch (IOException taken) {
      AdminLog.LOG.notOpen(
          options.port(),
          options.port() + AdminOptions.PORTS - 1,
          options.address(),
          String.valueOf(taken.getMessage()));
      return Optional.empty();
    } catch (LinkageError hidden) {
      AdminLog.LOG.noHttpServer(String.valueOf(hidden.getMessage()));
      return Optional.empty();
    }
  }

  /** Returns the URL of the page. */
  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }
}
