package io.supervised.engine.admin.http;

import com.sun.net.httpserver.HttpExchange;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.base.thread.OperatorScope;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the route of a request, checks access, runs the route and writes the audit log. Thread-safe. */
final class AdminDispatcher {

  /** How long a client may take to send its headers or to accept a response. */
  static final Duration STALL_LIMIT = Duration.ofSeconds(10);

  /** How long a transfer of a client with the token may make no progress. */
  private static final Duration TRANSFER_STALL_LIMIT = Duration.ofMinutes(5);

  static final int MAX_REQUESTS = 64;

  private final AdminRouteTable routes;
  private final AccessControl access;
  private final StallGuard stalls;
  private final Semaphore capacity = new Semaphore(MAX_REQUESTS);

  AdminDispatcher(AdminRouteTable routes, AccessControl access, StallGuard stalls) {
    this.routes = routes;
    this.access = access;
    this.stalls = stalls;
  }

  void dispatch(HttpExchange exchange) throws IOException {
    String method =
        exchange.getRequestMethod().equals("HEAD") ? "GET" : exchange.getRequestMethod();
    ResponseWriter writer = new ResponseWriter(exchange, stalls, STALL_LIMIT);
    if (!method.equals("GET") && !method.equals("POST")) {
      exchange.getResponseHeaders().set("Allow", "GET, HEAD, POST");
      writer.send(Response.empty(405));
      return;
    }
    // first, or a route that is just being added would be unknown
    boolean starting = routes.isStarting();
    Optional<AdminRouteTable.Entry> entry = routes.find(method, exchange.getRequestURI());
    Permission permission = entry
        .map(AdminRouteTable.Entry::permission)
        .orElse(method.equals("GET") ? Permission.READ : Permission.TOKEN);
    if (permission == Permission.PUBLIC) {
      writer.send(run(entry.orElseThrow(), exchange, InputStream.nullInputStream()));
      return;
    }
    Optional<String> denialReason = access.denialReason(
        permission == Permission.READ,
        exchange.getRemoteAddress().getAddress(),
        exchange.getRequestHeaders());
    Response refusal;
    if (denialReason.isPresent()) {
      refusal = Response.error(403, denialReason.get());
    } else if (entry.isEmpty() && starting) {
      refusal = Response.error(503, AdminLog.LOG.starting());
    } else if (entry.isEmpty()) {
      refusal = Response.error(
          404, AdminLog.LOG.noRoute(method, exchange.getRequestURI().getRawPath()));
    } else if (!capacity.tryAcquire()) {
      refusal = Response.error(503, AdminLog.LOG.busy(MAX_REQUESTS));
    } else {
      try {
        serve(entry.get(), exchange);
      } finally {
        capacity.release();
      }
      return;
    }
    if (permission == Permission.TOKEN) {
      audit(exchange, entry.map(AdminRouteTable.Entry::query).orElse(Set.of()), outcome(refusal));
    }
    writer.send(refusal);
  }

  private void serve(AdminRouteTable.Entry entry, HttpExchange exchange) throws IOException {
    boolean privileged = entry.permission() == Permission.TOKEN;
    Duration limit = privileged ? TRANSFER_STALL_LIMIT : STALL_LIMIT;
    InputStream body =
        privileged ? stalls.guard(exchange.getRequestBody(), limit) : InputStream.nullInputStream();
    String outcome = "connection lost";
    try {
      Response response = run(entry, exchange, body);
      // a client that is still sending would see a reset instead of the response
      body.transferTo(OutputStream.nullOutputStream());
      new ResponseWriter(exchange, stalls, limit).send(response);
      outcome = outcome(response);
    } catch (RuntimeException whileStreaming) {
      outcome = "failed";
      AdminLog.LOG.failed(exchange.getRequestURI().getRawPath(), whileStreaming);
      throw whileStreaming;
    } finally {
      if (privileged) {
        audit(exchange, entry.query(), outcome);
      }
    }
  }

  private static Response run(AdminRouteTable.Entry entry, HttpExchange exchange, InputStream body)
      throws IOException {
    try {
      Request request = new Request(entry.parameters(exchange.getRequestURI()), body);
      return OperatorScope.<Response, IOException>run(() -> entry.route().handle(request));
    } catch (RuntimeException failed) {
      return Response.error(status(failed), String.valueOf(failed.getMessage()));
    }
  }

  private static int status(RuntimeException failed) {
    if (failed instanceof IllegalArgumentException) {
      return 400;
    } else if (failed instanceof NoSuchChildException) {
      return 404;
    } else if (failed instanceof OutcomeUnknownException) {
      return 504;
    } else if (failed instanceof NotExecutedException) {
      return 409;
    } else if (failed instanceof IllegalStateException) {
      return 503;
    }
    AdminLog.LOG.failed(String.valueOf(failed.getMessage()), failed);
    return 500;
  }

  private static String outcome(Response response) {
    return response instanceof Response.Value value && value.status() >= 400
        ? "status " + value.status()
        : "done";
  }

  /** Logs known parameters only: an unknown one may be a misplaced token. */
  private static void audit(HttpExchange exchange, Set<String> known, String outcome) {
    URI uri = exchange.getRequestURI();
    String query = Stream.of(Objects.toString(uri.getRawQuery(), "").split("&"))
        .filter(pair -> known.contains(pair.split("=", 2)[0]))
        .collect(Collectors.joining("&"));
    AdminLog.LOG.audit(
        exchange.getRequestMethod() + " " + uri.getRawPath() + (query.isEmpty() ? "" : "?" + query),
        exchange.getRemoteAddress().getAddress().getHostAddress(),
        outcome);
  }
}
