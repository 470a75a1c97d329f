package io.supervised.engine.admin.http;

import java.util.List;

/** A row of the {@code warnings} of a response. */
public record Warning(String message) {

  public static List<Warning> of(List<String> messages) {
    return messages.stream().map(Warning::new).toList();
  }
}
