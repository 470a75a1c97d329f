package io.supervised.rest;

import io.supervised.engine.base.failure.FailureReason;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.Status;
import jakarta.ws.rs.ext.ExceptionMapper;

/**
 * Answers with 400 if a query or a listing refuses its cursor. That refusal is an {@link IllegalArgumentException}, which JAX-RS does not pass
 * to {@link SupervisedExceptionMapper}. Enable both in the same way, unless the application maps {@code IllegalArgumentException} itself.
 *
 * <p>Any other {@code IllegalArgumentException} is logged as an error, and answered with 500.
 */
public class InvalidCursorMapper implements ExceptionMapper<IllegalArgumentException> {

  @Override
  public Response toResponse(IllegalArgumentException exception) {
    Status status = statusOf(exception);
    if (status == Status.INTERNAL_SERVER_ERROR) {
      RestLog.LOG.internalError(exception);
    }
    return ProblemDocument.response(status, exception).build();
  }

  static Status statusOf(IllegalArgumentException exception) {
    return FailureReason.of(exception) == FailureReason.INVALID_CURSOR
        ? Status.BAD_REQUEST
        : Status.INTERNAL_SERVER_ERROR;
  }
}
