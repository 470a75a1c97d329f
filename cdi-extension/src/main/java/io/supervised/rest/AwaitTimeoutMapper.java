package io.supervised.rest;

import io.supervised.engine.base.failure.FailureReason;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.Status;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.util.concurrent.TimeoutException;

/**
 * Answers with 504 if the timeout of {@link io.supervised.Child#await} expires. That is a {@link TimeoutException},
 * which JAX-RS does not pass to {@link SupervisedExceptionMapper}. Enable both in the same way, unless the application
 * maps {@code TimeoutException} itself.
 *
 * <p>Any other {@code TimeoutException} is logged as an error, and answered with 500.
 */
public class AwaitTimeoutMapper implements ExceptionMapper<TimeoutException> {

  @Override
  public Response toResponse(TimeoutException exception) {
    Status status = statusOf(exception);
    if (status == Status.INTERNAL_SERVER_ERROR) {
      RestLog.LOG.internalError(exception);
    }
    return ProblemDocument.response(status, exception).build();
  }

  static Status statusOf(TimeoutException exception) {
    return FailureReason.of(exception) == FailureReason.AWAIT_TIMEOUT
        ? Status.GATEWAY_TIMEOUT
        : Status.INTERNAL_SERVER_ERROR;
  }
}
