package io.supervised.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.CallCycleException;
import io.supervised.CallDeniedException;
import io.supervised.ChildConflictException;
import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutboxFullException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.SupervisedException;
import io.supervised.WrongTypeException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.Status;
import jakarta.ws.rs.ext.ExceptionMapper;

/**
 * Maps failed calls to HTTP responses. To enable it, declare a subclass with {@code @Provider}, or list it in {@code
 * Application.getClasses()}.
 *
 * <p>The body is an {@code application/problem+json} document with only the status and its reason phrase. The exception is logged: as an
 * error for 500, as a warning for 504, otherwise at debug level. Responses with 429 and 503 have {@code Retry-After: 1}.
 */
public class SupervisedExceptionMapper implements ExceptionMapper<SupervisedException> {

  @Override
  public Response toResponse(SupervisedException exception) {
    Status status = statusOf(exception);
    switch (status) {
      case INTERNAL_SERVER_ERROR -> RestLog.LOG.internalError(exception);
      case GATEWAY_TIMEOUT -> RestLog.LOG.outcomeUnknown(exception.toString());
      default -> RestLog.LOG.debugf(exception, "A REST request was answered with %s", status);
    }
    String body = "{\"status\":" + status.getStatusCode() + ",\"title\":\""
        + status.getReasonPhrase() + "\"}";
    Response.ResponseBuilder response =
        Response.status(status).type("application/problem+json").entity(body.getBytes(UTF_8));
    if (status == Status.TOO_MANY_REQUESTS || status == Status.SERVICE_UNAVAILABLE) {
      response.header(HttpHeaders.RETRY_AFTER, 1);
    }
    return response.build();
  }

  /**
   * Chooses the status. Subclasses may override it.
   *
   * @param exception the failure of a call or an operation
   * @return 403 for a denied call, 404 for an unknown child, 409 for a conflict, 429 for overload or a full outbox, 504 for an unknown outcome, 500 for a
   *     programming error, and 503 for any other call that did not run
   */
  protected Status statusOf(SupervisedException exception) {
    if (exception instanceof CallDeniedException) {
      return Status.FORBIDDEN;
    } else if (exception instanceof NoSuchChildException) {
      return Status.NOT_FOUND;
    } else if (exception instanceof ChildConflictException
        || exception instanceof IdempotencyConflictException) {
      return Status.CONFLICT;
    } else if (exception instanceof OverloadedException
        || exception instanceof OutboxFullException) {
      return Status.TOO_MANY_REQUESTS;
    } else if (exception instanceof OutcomeUnknownException) {
      return Status.GATEWAY_TIMEOUT;
    }
    boolean programmingError =
        exception instanceof CallCycleException || exception instanceof WrongTypeException;
    return exception instanceof NotExecutedException && !programmingError
        ? Status.SERVICE_UNAVAILABLE
        : Status.INTERNAL_SERVER_ERROR;
  }
}
