package com.example.shop;

import io.supervised.rest.SupervisedExceptionMapper;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Maps exceptions to {@code application/problem+json} responses. */
public final class Problems {

  private Problems() {}

  static Response response(int status, String detail) {
    return Response.status(status)
        .type("application/problem+json")
        .entity(Map.of("status", status, "detail", detail))
        .build();
  }

  /** Failed calls, for example 503 without a quorum and 409 for a reused key or a duplicate value. */
  @Provider
  public static class FailedCall extends SupervisedExceptionMapper {}

  @Provider
  public static class StillWaiting implements ExceptionMapper<TimeoutException> {
    @Override
    public Response toResponse(TimeoutException exception) {
      return response(504, "The stock has not answered yet");
    }
  }

  @Provider
  public static class WrongStatus implements ExceptionMapper<OrderStatusException> {
    @Override
    public Response toResponse(OrderStatusException exception) {
      return response(409, exception.getMessage());
    }
  }

  @Provider
  public static class OutOfStock implements ExceptionMapper<OutOfStockException> {
    @Override
    public Response toResponse(OutOfStockException exception) {
      return response(409, exception.getMessage());
    }
  }

  @Provider
  public static class ForeignOrder implements ExceptionMapper<ForeignOrderException> {
    @Override
    public Response toResponse(ForeignOrderException exception) {
      return response(403, exception.getMessage());
    }
  }

  @Provider
  public static class InvalidRequest implements ExceptionMapper<ConstraintViolationException> {
    @Override
    public Response toResponse(ConstraintViolationException exception) {
      return response(
          400,
          exception.getConstraintViolations().stream()
              .map(ConstraintViolation::getMessage)
              .distinct()
              .sorted()
              .collect(Collectors.joining("; ")));
    }
  }

  @Provider
  public static class UnreadableBody implements ExceptionMapper<ProcessingException> {
    @Override
    public Response toResponse(ProcessingException exception) {
      return response(400, "The body is not the expected JSON");
    }
  }
}
