package io.supervised.engine.admin.http;

import io.supervised.engine.admin.log.AdminLog;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request, as a route sees it.
 *
 * @param parameters the decoded path variables and query parameters
 * @param body streamed, of any length; a read fails if the client stalls
 */
public record Request(Map<String, String> parameters, InputStream body) {

  /**
   * Returns a parameter that the route needs.
   *
   * @throws IllegalArgumentException if it is missing or empty
   */
  public String required(String name) {
    return optional(name)
        .filter(value -> !value.isEmpty())
        .orElseThrow(() -> AdminLog.LOG.missingParameter(name));
  }

  public Optional<String> optional(String name) {
    return Optional.ofNullable(parameters.get(name));
  }

  /**
   * Returns a parameter that is true or false, and false by default.
   *
   * @throws IllegalArgumentException for any other value, so that a typo cannot select the default
   */
  public boolean isSet(String name) {
    String value = optional(name).orElse("false");
    if (!value.matches("true|false")) {
      throw AdminLog.LOG.invalidParameter(name, value, "true or false");
    }
    return Boolean.parseBoolean(value);
  }
}
