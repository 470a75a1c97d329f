package io.supervised.rest;

import io.supervised.NoSuchChildException;
import io.supervised.NotActiveException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.Status;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.Providers;
import org.jspecify.annotations.Nullable;

/**
 * Answers a request to an unknown run of a workflow with 404, and to an ended one with 409. That refusal is an
 * {@link IllegalStateException}, which JAX-RS does not pass to {@link SupervisedExceptionMapper}. If the application
 * has a mapper for {@code IllegalStateException}, that answers instead.
 *
 * <p>A server that scans for providers finds this class. Otherwise list it in {@code Application.getClasses()}.
 */
@Provider
public class NotActiveMapper implements ExceptionMapper<NotActiveException> {

  @Context
  @Nullable
  Providers providers;

  @Override
  public Response toResponse(NotActiveException exception) {
    ExceptionMapper<IllegalStateException> own = mapperOfApplication();
    return own != null
        ? own.toResponse(exception)
        : ProblemDocument.response(statusOf(exception), exception).build();
  }

  /** A mapper that takes every unchecked exception does not count, because each server has one. */
  private @Nullable ExceptionMapper<IllegalStateException> mapperOfApplication() {
    if (providers == null) {
      return null;
    }
    ExceptionMapper<IllegalStateException> nearest =
        providers.getExceptionMapper(IllegalStateException.class);
    Object general = providers.getExceptionMapper(RuntimeException.class);
    return nearest != null && general != null && general.getClass() == nearest.getClass()
        ? null
        : nearest;
  }

  static Status statusOf(NotActiveException exception) {
    return exception.getCause() instanceof NoSuchChildException
        ? Status.NOT_FOUND
        : Status.CONFLICT;
  }
}
