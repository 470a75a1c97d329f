package com.example.shop;

import jakarta.ws.rs.BadRequestException;
import java.util.regex.Pattern;

/** Rejects invalid input before it can create an entity. */
final class Requests {

  private static final Pattern IDENTIFIER = Pattern.compile("[\\w-]{1,64}");

  private Requests() {}

  static String identifier(String field, String value) {
    check(
        value != null && IDENTIFIER.matcher(value).matches(),
        field + " must have 1 to 64 letters, digits, dashes or underscores");
    return value;
  }

  static void check(boolean valid, String rule) {
    if (!valid) {
      throw new BadRequestException(Problems.response(400, rule));
    }
  }
}
