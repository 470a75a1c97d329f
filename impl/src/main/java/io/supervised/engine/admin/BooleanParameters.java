package io.supervised.engine.admin;

import io.supervised.engine.admin.http.Request;

/** Reads the query parameters that are true or false. */
final class BooleanParameters {

  private BooleanParameters() {}

  /** Throws {@link IllegalArgumentException} for any other value, so that a typo cannot select the default. */
  static boolean isSet(Request request, String name) {
    String value = request.optional(name).orElse("false");
    if (!value.matches("true|false")) {
      throw AdminLog.LOG.invalidParameter(name, value, "true or false");
    }
    return Boolean.parseBoolean(value);
  }
}
