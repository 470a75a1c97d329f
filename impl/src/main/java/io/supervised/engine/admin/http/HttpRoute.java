package io.supervised.engine.admin.http;

import java.io.IOException;

/** Handles the requests that match one pattern in {@link AdminRouteTable}. Called concurrently; may block for as long as its work takes. */
@FunctionalInterface
public interface HttpRoute {

  /**
   * Answers a request that has passed access control. The client receives the message of a runtime exception, with status 400 for {@code
   * IllegalArgumentException}, 404 for {@code NoSuchChildException}, 409 for {@code NotExecutedException}, 503 for {@code
   * IllegalStateException}, 504 for {@code OutcomeUnknownException}, and 500 otherwise.
   *
   * @throws IOException if the connection failed; the server closes it
   */
  Response handle(Request request) throws IOException;
}
