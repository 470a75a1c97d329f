package io.supervised.rest;

import io.supervised.CallCycleException;
import io.supervised.CallDeniedException;
import io.supervised.ChildConflictException;
import io.supervised.DuplicateValueException;
import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutboxFullException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.SupervisedException;
import io.supervised.UnitAbortedException;
import io.supervised.WrongTypeException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.Status;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps failed calls to HTTP responses. To enable it, declare a subclass with {@code @Provider}, or list it in {@code
 * Application.getClasses()}.
 *
 * <p>The body is an {@code application/problem+json} document with the status and its reason phrase. For 503, its {@code detail} has the
 * exception's class and message id, but never the message. The exception is logged: as an error for 500, as a warning for 504, as a warning
 * once in 10 s for each reason of a 503, and otherwise at debug level. Responses with 429 and 503 have {@code Retry-After: 1}.
 *
 * <p>The status describes the failed call, because the mapper cannot know what the resource did before it. A client may repeat a request
 * after 429 or 503 only if the resource makes all its changes in one call or unit of work, or if each earlier change is idempotent or has an
 * idempotency key from the request. Any other resource must catch the exception and answer itself.
 *
 * <p>For a {@link DuplicateValueException}, the member {@code field} names the unique field.
 *
 * @see InvalidCursorMapper
 * @see AwaitTimeoutMapper
 * @see NotActiveMapper
 */
public class SupervisedExceptionMapper implements ExceptionMapper<SupervisedException> {

  private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

  /** When each reason was last logged. Static, because a server may create a mapper for each request. */
  private static final Map<String, Long> WARNED = new ConcurrentHashMap<>();

  @Override
  public Response toResponse(SupervisedException exception) {
    Status status = statusOf(exception);
    log(status, exception, System.nanoTime());
    Response.ResponseBuilder response = ProblemDocument.response(status, exception);
    if (status == Status.TOO_MANY_REQUESTS || status == Status.SERVICE_UNAVAILABLE) {
      response.header(HttpHeaders.RETRY_AFTER, 1);
    }
    return response.build();
  }

  static void log(Status status, SupervisedException exception, long now) {
    if (status == Status.INTERNAL_SERVER_ERROR) {
      RestLog.LOG.internalError(exception);
    } else if (status == Status.GATEWAY_TIMEOUT) {
      RestLog.LOG.outcomeUnknown(exception.toString());
    } else if (status == Status.SERVICE_UNAVAILABLE
        && isDue(ProblemDocument.reason(exception), now)) {
      RestLog.LOG.unavailable(exception.toString(), WARNING_INTERVAL.toSeconds());
    } else {
      RestLog.LOG.debugf(exception, "A REST request was answered with %s", status);
    }
  }

  /** During an outage every request fails, which must not flood the log. */
  private static boolean isDue(String reason, long now) {
    Long last = WARNED.putIfAbsent(reason, now);
    return last == null
        || (now - last >= WARNING_INTERVAL.toNanos() && WARNED.replace(reason, last, now));
  }

  /**
   * Chooses the status. Subclasses may override it.
   *
   * @param exception the failure of a call or an operation
   * @return 403 for a denied call, 404 for an unknown child, 409 for a conflict or an aborted unit, 429 for overload or a full outbox, 504 for an unknown outcome, 500 for a
   *     programming error, and 503 for any other call that did not run
   */
  protected Status statusOf(SupervisedException exception) {
    if (exception instanceof CallDeniedException) {
      return Status.FORBIDDEN;
    } else if (exception instanceof NoSuchChildException) {
      return Status.NOT_FOUND;
    } else if (exception instanceof ChildConflictException
        || exception instanceof DuplicateValueException
        || exception instanceof IdempotencyConflictException
        || exception instanceof UnitAbortedException) {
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
