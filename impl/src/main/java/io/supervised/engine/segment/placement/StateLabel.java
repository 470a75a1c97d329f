package io.supervised.engine.segment.placement;

import io.supervised.Constraint;
import io.supervised.engine.core.member.Member;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The label by which a node announces the release of a bean's state classes.
 *
 * @param version the bean's {@code stateVersion}
 * @param fingerprint distinguishes releases with the same version
 */
public record StateLabel(String bean, int version, int fingerprint) {
  private static final String PREFIX = "supervised.state:";
  private static final Pattern FORM =
      Pattern.compile(Pattern.quote(PREFIX) + "(.+):(\\d{1,10}):(\\p{XDigit}{1,8})");

  /** Empty if the member lacks the bean, or the bean has no state there. */
  public static Optional<StateLabel> of(Member member, String bean) {
    String start = PREFIX + bean + ":";
    return member.labels().stream()
        .filter(label -> label.startsWith(start))
        .findFirst()
        .flatMap(StateLabel::parse);
  }

  static Optional<StateLabel> parse(String label) {
    Matcher parts = FORM.matcher(label);
    return parts.matches()
        ? Optional.of(new StateLabel(
            parts.group(1),
            (int) Long.parseLong(parts.group(2)),
            Integer.parseUnsignedInt(parts.group(3), 16)))
        : Optional.empty();
  }

  public String text() {
    return PREFIX + bean + ":" + version + ":" + Integer.toHexString(fingerprint);
  }

  /** Prefers the nodes of this release. When there is none, the child runs on any node with its bean. */
  public Constraint constraint() {
    return new Constraint.WithLabels(Set.of(text()));
  }
}
