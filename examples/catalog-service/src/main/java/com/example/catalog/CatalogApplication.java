package com.example.catalog;

import io.supervised.job.JobNotActiveException;
import io.supervised.rest.SupervisedExceptionMapper;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Lets the server discover the resources and providers. */
@ApplicationPath("/")
public class CatalogApplication extends Application {

  /** Answers 503 without a quorum, for example. */
  @Provider
  public static class FailedCall extends SupervisedExceptionMapper {}

  @Provider
  public static class UnknownJob implements ExceptionMapper<JobNotActiveException> {
    @Override
    public Response toResponse(JobNotActiveException unknown) {
      return Response.status(Response.Status.NOT_FOUND).build();
    }
  }
}
