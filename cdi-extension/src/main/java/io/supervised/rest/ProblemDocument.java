package io.supervised.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.DuplicateValueException;
import io.supervised.engine.base.failure.MessageParser;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.Status;

/** The body of a mapper's response. It never contains a message, because that may name other users' entities, nodes and tables. */
final class ProblemDocument {

  private ProblemDocument() {}

  static Response.ResponseBuilder response(Status status, Exception exception) {
    return Response.status(status)
        .type("application/problem+json")
        .entity(json(status, exception).getBytes(UTF_8));
  }

  static String json(Status status, Exception exception) {
    String json =
        "{\"status\":" + status.getStatusCode() + ",\"title\":\"" + status.getReasonPhrase() + "\"";
    if (exception instanceof DuplicateValueException duplicate) {
      json += ",\"field\":" + EventStream.quoted(duplicate.field());
    }
    boolean explains = status == Status.SERVICE_UNAVAILABLE || status == Status.BAD_REQUEST;
    return json + (explains ? ",\"detail\":\"" + reason(exception) + "\"}" : "}");
  }

  /** The exception's class and message id, neither of which needs escaping. */
  static String reason(Exception exception) {
    return exception.getClass().getSimpleName()
        + MessageParser.idOf(exception).map(id -> " (" + id + ")").orElse("");
  }
}
