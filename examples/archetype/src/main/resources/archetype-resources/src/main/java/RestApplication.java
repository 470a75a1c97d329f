package $package;

import io.supervised.rest.SupervisedExceptionMapper;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.util.Map;

/** Enables JAX-RS, and maps exceptions to responses. */
@ApplicationPath("/")
public class RestApplication extends Application {

  /** For example, 503 if a call did not run, and 504 if its outcome is unknown. */
  @Provider
  public static class FailedCall extends SupervisedExceptionMapper {}

  @Provider
  public static class Overdrawn implements ExceptionMapper<OverdrawnException> {
    @Override
    public Response toResponse(OverdrawnException exception) {
      return error(Response.Status.CONFLICT, exception);
    }
  }

  /** For example, an id that is too long, or an invalid cursor. */
  @Provider
  public static class InvalidRequest implements ExceptionMapper<IllegalArgumentException> {
    @Override
    public Response toResponse(IllegalArgumentException exception) {
      return error(Response.Status.BAD_REQUEST, exception);
    }
  }

  private static Response error(Response.Status status, Exception exception) {
    return Response.status(status)
        .entity(Map.of("error", String.valueOf(exception.getMessage())))
        .build();
  }
}
