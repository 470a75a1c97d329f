package io.supervised.engine.admin;

import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.http.Route;
import java.io.InputStream;
import java.util.Objects;

/** Serves a static file of the page. The files contain no data of the cluster. */
record PageRoute(String resource, String contentType) implements Route {

  @Override
  public Response handle(Request request) {
    return Response.stream(contentType + "; charset=utf-8", out -> {
      try (InputStream file = PageRoute.class.getResourceAsStream(resource)) {
        Objects.requireNonNull(file, resource).transferTo(out);
      }
    });
  }
}
