package io.supervised.cdi.config;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the node labels that a bean requires or prefers, as written in its annotation or in a key. */
public final class LabelList {

  /** A node announces each label to all members. */
  public static final int MAX_LABELS = 100;

  /** The expected form, for messages. */
  public static final String FORM = "'off', or up to " + MAX_LABELS
      + " comma-separated labels, each consisting of " + ConfigReader.NAME_FORM;

  private static final String OFF = "off";

  private LabelList() {}

  /** The labels of a text, which are none for {@code off}; empty if it is malformed. */
  public static Optional<Set<String>> parse(String text) {
    if (text.strip().equalsIgnoreCase(OFF)) {
      return Optional.of(Set.of());
    }
    return Optional.of(
            Stream.of(text.split(",", -1)).map(String::strip).collect(Collectors.toSet()))
        .filter(labels -> labels.size() <= MAX_LABELS
            && labels.stream()
                .allMatch(label -> ConfigReader.isName(label) && !label.equalsIgnoreCase(OFF)));
  }
}
