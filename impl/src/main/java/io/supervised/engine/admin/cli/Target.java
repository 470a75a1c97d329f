package io.supervised.engine.admin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.base.text.Escapes;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The encoded path and query of a request, relative to the endpoint's URL. */
record Target(String encoded) {

  /** A path of these segments, each of which may contain any character, also as the escape that tables print. */
  static Target of(String... segments) {
    if (List.of(segments).contains("")) {
      throw new CommandFailure(ExitCodes.USAGE, "A name must not be empty");
    }
    return new Target(Stream.of(segments).map(Target::encode).collect(Collectors.joining("/")));
  }

  /** Adds a query parameter, unless its value is null. */
  Target with(String name, @Nullable Object value) {
    return value == null
        ? this
        : new Target(
            encoded + (encoded.contains("?") ? "&" : "?") + name + "=" + encode(value.toString()));
  }

  private static String encode(String text) {
    String encoded = URLEncoder.encode(Escapes.unescape(text), UTF_8).replace("+", "%20");
    return text.equals(".") || text.equals("..") ? encoded.replace(".", "%2E") : encoded;
  }
}
