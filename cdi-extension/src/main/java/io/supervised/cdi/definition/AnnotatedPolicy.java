package io.supervised.cdi.definition;

import io.supervised.RestartLimit;
import io.supervised.Strategy;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.config.ConfigReader;
import io.supervised.cdi.config.LabelList;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.GroupPosition;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.RebalanceRule;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads the supervision policy from a bean's annotation. */
public final class AnnotatedPolicy {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration YEAR = Duration.ofDays(365);

  private AnnotatedPolicy() {}

  /**
   * Reports each invalid value to {@code objections}, and uses the default in its place.
   *
   * @param config looks up the keys in placeholders
   */
  public static BeanPolicy of(
      Supervised annotation,
      Function<String, Optional<String>> config,
      Consumer<String> objections) {
    Placeholders placeholders = new Placeholders(config);
    return new BeanPolicy(
        annotation.restart(),
        limit(annotation, objections),
        shutdownTimeout(annotation.shutdownTimeout(), objections),
        Set.of(annotation.keepOn()),
        place(annotation, objections),
        rebalance(annotation.rebalance(), objections),
        onDemand(annotation, objections),
        new NodeLabels(
            labels("requiredLabels", annotation.requiredLabels(), placeholders, objections),
            labels("preferredLabels", annotation.preferredLabels(), placeholders, objections)));
  }

  private static Set<String> labels(
      String member, String[] written, Placeholders placeholders, Consumer<String> objections) {
    Set<String> labels = new HashSet<>();
    for (String each : written) {
      try {
        String text = placeholders.expand(each);
        LabelList.parse(text)
            .ifPresentOrElse(
                labels::addAll,
                () -> objections.accept("its " + member + " " + Schedules.quote(each, text)
                    + " is not " + LabelList.FORM + "; correct it"));
      } catch (IllegalArgumentException unresolved) {
        objections.accept("has " + member + " '" + each + "', but " + unresolved.getMessage());
      }
    }
    if (labels.size() > LabelList.MAX_LABELS) {
      objections.accept("has " + labels.size() + " " + member + ": at most " + LabelList.MAX_LABELS
          + " are allowed; combine several node labels into one");
    }
    return labels;
  }

  /** Checks the node labels of a bean once the configuration has been applied. */
  public static void checkLabels(
      BeanPolicy policy, boolean everyNode, Consumer<String> objections) {
    if (!policy.labels().isEmpty() && (everyNode || policy.onDemand().isPresent())) {
      objections.accept("has required or preferred labels, which do not apply to "
          + (everyNode ? "everyNode children" : "on-demand children and entities")
          + ": remove them from the annotation and the configuration");
    }
  }

  /** Adds the rules of an entity type to the policy of the annotation that it stands for. */
  public static BeanPolicy ofEntity(Class<?> type, BeanPolicy policy, Consumer<String> objections) {
    EntityType entity = EntityType.of(type).orElseThrow();
    OnDemand demand = policy.onDemand().orElseThrow();
    SupervisedEntity annotation = BeanAnnotations.entity(type).orElseThrow();
    if (type.isAnnotationPresent(Supervised.class)) {
      objections.accept("has both @Supervised and @SupervisedEntity: remove one");
    }
    if (entity.name().length() > EntityType.MAX_NAME_LENGTH) {
      objections.accept("its name '" + entity.name() + "' has more than "
          + EntityType.MAX_NAME_LENGTH + " characters; shorten it");
    }
    if (annotation.passivateAfter().isEmpty()) {
      objections.accept("has an empty passivateAfter: give a duration, or remove the attribute");
    }
    Optional<Duration> expiry = duration(
        annotation.expireAfter(),
        SECOND,
        OnDemand.MAX_EXPIRY,
        "expireAfter",
        "from one second to 3650 days",
        objections);
    return policy.withOnDemand(new OnDemand(
        entity.names(),
        demand.idleTimeout(),
        true,
        demand.maxActive(),
        Optional.of(entity),
        expiry));
  }

  /** Checks the times of an entity once the configuration has been applied. */
  public static void checkExpiry(OnDemand demand, Consumer<String> objections) {
    demand
        .expiry()
        .ifPresent(expiry -> demand
            .idleTimeout()
            .filter(idle -> expiry.compareTo(idle) <= 0)
            .ifPresent(idle -> objections.accept("expires after " + Durations.format(expiry)
                + ", but is passivated only after " + Durations.format(idle)
                + ": lengthen expireAfter, or shorten passivateAfter")));
  }

  private static Optional<OnDemand> onDemand(Supervised annotation, Consumer<String> objections) {
    if (!annotation.onDemand()) {
      if (!(annotation.expireAfter() + annotation.passivateAfter()).isEmpty()
          || isLimited(annotation)) {
        objections.accept(
            "has expireAfter, passivateAfter or maxActive, but not onDemand: set onDemand, or"
                + " remove the attribute");
      }
      return Optional.empty();
    }
    if (annotation.everyNode() || annotation.instances() > 1) {
      objections.accept("combines onDemand with instances or everyNode: remove one");
    }
    try {
      Pattern names = Pattern.compile(annotation.names(), Pattern.DOTALL);
      Optional<Duration> expiry = unused("expireAfter", annotation.expireAfter(), objections);
      Optional<Duration> sleep = unused("passivateAfter", annotation.passivateAfter(), objections);
      if (expiry.isPresent() && sleep.isPresent()) {
        objections.accept("has both expireAfter and passivateAfter: remove one");
      } else if (expiry.isPresent() && isLimited(annotation)) {
        objections.accept("has both expireAfter and maxActive: remove one");
      }
      if (annotation.maxActive() < 1) {
        objections.accept("has maxActive = " + annotation.maxActive() + ": at least 1 is needed");
      }
      return Optional.of(new OnDemand(
          names,
          expiry.or(() -> sleep),
          sleeps(annotation),
          annotation.maxActive(),
          Optional.empty(),
          Optional.empty()));
    } catch (PatternSyntaxException malformed) {
      objections.accept("its names pattern '" + annotation.names()
          + "' is not a valid regular expression; correct it");
      return Optional.empty();
    }
  }

  /** Whether children are passivated, and so need a state to be reactivated with. */
  public static boolean sleeps(Supervised annotation) {
    return !annotation.passivateAfter().isEmpty() || isLimited(annotation);
  }

  private static boolean isLimited(Supervised annotation) {
    return annotation.maxActive() < Integer.MAX_VALUE;
  }

  private static Optional<Duration> unused(
      String member, String text, Consumer<String> objections) {
    return duration(text, SECOND, YEAR, member, "from one second to 365 days", objections);
  }

  private static RebalanceRule rebalance(String text, Consumer<String> objections) {
    return RebalanceRule.parse(text).orElseGet(() -> {
      objections.accept(
          "its rebalance '" + text + "' is not " + RebalanceRule.FORMS + "; correct it");
      return RebalanceRule.WHEN_IDLE;
    });
  }

  /** Whether the annotation sets {@code maxRestarts}; otherwise the configuration does. */
  public static boolean saysMostRestarts(Supervised annotation) {
    return annotation.maxRestarts() != Supervised.AS_CONFIGURED;
  }

  private static Optional<GroupPosition> place(Supervised annotation, Consumer<String> objections) {
    String group = annotation.group();
    if (group.isEmpty()) {
      if (annotation.strategy() != Strategy.ONE_FOR_ONE || annotation.order() != 0) {
        objections.accept("has a strategy or an order, but no group: add one, or remove them");
      }
      return Optional.empty();
    }
    if (!ConfigReader.isName(group)) {
      objections.accept(
          "its group '" + group + "' must consist of " + ConfigReader.NAME_FORM + "; change it");
    }
    return Optional.of(new GroupPosition(group, annotation.strategy(), annotation.order()));
  }

  private static RestartLimit limit(Supervised annotation, Consumer<String> objections) {
    int most = saysMostRestarts(annotation)
        ? annotation.maxRestarts()
        : BeanPolicy.DEFAULT.limit().maxRestarts();
    try {
      return new RestartLimit(most, Durations.parse(annotation.restartWindow()));
    } catch (DateTimeParseException notADuration) {
      objections.accept("its restartWindow '" + annotation.restartWindow()
          + "' is not a duration such as 5s or PT5S; correct it");
    } catch (IllegalArgumentException outOfBounds) {
      objections.accept(String.valueOf(outOfBounds.getMessage()));
    }
    return BeanPolicy.DEFAULT.limit();
  }

  private static Optional<Duration> shutdownTimeout(String text, Consumer<String> objections) {
    return duration(
        text,
        Duration.ofNanos(1),
        YEAR,
        "shutdownTimeout",
        "greater than zero and at most 365 days",
        objections);
  }

  private static Optional<Duration> duration(
      String text,
      Duration least,
      Duration most,
      String member,
      String form,
      Consumer<String> objections) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      Duration duration = Durations.parse(text);
      if (duration.compareTo(least) >= 0 && duration.compareTo(most) <= 0) {
        return Optional.of(duration);
      }
    } catch (DateTimeParseException notADuration) {
      // reported below
    }
    objections.accept(
        "its " + member + " '" + text + "' is not a duration " + form + "; correct it");
    return Optional.empty();
  }
}
