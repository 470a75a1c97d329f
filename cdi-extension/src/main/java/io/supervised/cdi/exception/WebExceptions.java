package io.supervised.cdi.exception;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Transfers the response in a {@link WebApplicationException}: status, headers, and the entity if it is serializable. */
final class WebExceptions {

  private WebExceptions() {}

  static Map<String, ?> describe(Throwable thrown, Predicate<Object> serializable) {
    Response response = ((WebApplicationException) thrown).getResponse();
    List<Map<String, String>> headers = new ArrayList<>();
    response.getStringHeaders().forEach((name, values) -> {
      if (!name.equalsIgnoreCase("Content-Length")) { // the entity may be dropped
        values.forEach(value -> headers.add(Map.of("name", name, "value", value)));
      }
    });
    Map<String, Object> description =
        new HashMap<>(Map.of("status", response.getStatus(), "headers", headers));
    entityOf(response).filter(serializable).ifPresent(entity -> description.put("entity", entity));
    return description;
  }

  private static Optional<Object> entityOf(Response response) {
    try {
      return Optional.ofNullable(response.getEntity());
    } catch (IllegalStateException closed) {
      return Optional.empty();
    }
  }

  static Throwable rebuild(
      Class<? extends Throwable> type,
      @Nullable String message,
      @Nullable Throwable cause,
      Description description)
      throws ReflectiveOperationException {
    Response response = response(description);
    if (type == WebApplicationException.class) {
      return new WebApplicationException(message, cause, response);
    }
    return cause == null
        ? type.getConstructor(String.class, Response.class).newInstance(message, response)
        : type.getConstructor(String.class, Response.class, Throwable.class)
            .newInstance(message, response, cause);
  }

  /** The field is transient in JAX-RS 3.1 and has no setter. Setting it preserves the application's own subclass. */
  static void restoreResponse(Throwable thrown, Description description)
      throws ReflectiveOperationException {
    Field field = WebApplicationException.class.getDeclaredField("response");
    field.setAccessible(true);
    field.set(thrown, response(description));
  }

  private static Response response(Description description) {
    Response.ResponseBuilder builder = Response.status(description.get("status", Integer.class))
        .entity(description.find("entity", Object.class));
    description
        .parts("headers")
        .forEach(header ->
            builder.header(header.get("name", String.class), header.get("value", String.class)));
    return builder.build();
  }
}
