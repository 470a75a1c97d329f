package io.supervised.engine.segment.directory;

import io.supervised.ChildSpec;
import io.supervised.Constraint;
import io.supervised.Constraint.NearTo;
import io.supervised.Constraint.OnNode;
import io.supervised.Constraint.OnlyOn;
import io.supervised.Constraint.WithLabels;
import io.supervised.RestartLimit;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.Rollout;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.OtherReleaseException;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.FitLabels;
import io.supervised.engine.segment.placement.ReleaseVisit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Converts users' child specifications to their stored form, and back. */
public record ChildSpecConverter(List<SupervisedBean> beans, Codec codec) {

  private static final byte[] NO_ARGUMENTS = {};
  private static final String ARGUMENT = "argument";

  /**
   * The stored form of a specification.
   *
   * @throws IllegalArgumentException if the type is not that of exactly one bean
   * @throws io.supervised.SerializationException if an argument cannot be serialized
   */
  public StoredSpec stored(ChildSpec<?> spec) {
    return stored(spec, spec.constraint().map(ConstraintText::of).orElse(StoredSpec.ANYWHERE));
  }

  /** The same with a constraint that is known as text. */
  public StoredSpec stored(ChildSpec<?> spec, String constraint) {
    StoredSpec defaults = declared(beanOf(spec.type()));
    byte[] arguments = spec.arguments().isEmpty()
        ? NO_ARGUMENTS
        : codec.encode(spec.arguments().toArray(), ARGUMENT);
    return new StoredSpec(
        defaults.bean(),
        spec.restart().orElse(defaults.restart()),
        spec.restartLimit().map(ChildSpecConverter::inMillis).orElse(defaults.limit()),
        spec.shutdownTimeout().map(ChildSpecConverter::stopMillis).orElse(defaults.stopMillis()),
        constraint,
        arguments);
  }

  /**
   * Refuses a command that cannot be sent.
   *
   * @throws io.supervised.SerializationException if it is too large
   */
  public void checkSendable(Object command) {
    codec.encode(new Object[] {command}, ARGUMENT);
  }

  /** At least 1 ms, because zero stands for the default timeout. */
  private static long stopMillis(Duration limit) {
    return Math.max(1, limit.toMillis());
  }

  /** Truncates to the stored precision, so that the supplied limit equals the one that is read back. */
  private static RestartLimit inMillis(RestartLimit limit) {
    return new RestartLimit(
        limit.maxRestarts(), Duration.ofMillis(limit.window().toMillis()));
  }

  /** The specification that a bean declares for its children; empty if this node lacks the bean. */
  Optional<StoredSpec> declared(String name) {
    return beans.stream()
        .filter(bean -> bean.name().equals(name))
        .findFirst()
        .map(bean -> declared(bean));
  }

  /** The specification that a bean declares for its children. */
  public static StoredSpec declared(SupervisedBean bean) {
    BeanPolicy policy = bean.policy();
    long stop = policy
        .shutdownTimeout()
        .map(ChildSpecConverter::stopMillis)
        .orElse(StoredSpec.DEFAULT_STOP);
    return new StoredSpec(
        bean.name(), policy.restart(), policy.limit(), stop, StoredSpec.ANYWHERE, NO_ARGUMENTS);
  }

  private SupervisedBean beanOf(Class<?> type) {
    List<SupervisedBean> matching = beans.stream()
        .filter(bean ->
            bean.type() == type || (type.isInterface() && type.isAssignableFrom(bean.type())))
        .toList();
    if (matching.size() != 1) {
      throw OperationLog.LOG.noUniqueBean(
          type.getName(),
          matching.isEmpty() ? "no supervised bean" : "several supervised beans",
          (matching.isEmpty() ? beans : matching)
              .stream().map(bean -> bean.type().getName()).toList());
    }
    return matching.get(0);
  }

  /** Reconstructs the specification as a user would have written it; empty if this node lacks the bean. */
  public Optional<ChildSpec<?>> specification(String name, StoredSpec stored) {
    return beans.stream()
        .filter(bean -> BeanNames.all(bean).contains(stored.bean()))
        .findFirst()
        .map(bean -> specification(name, stored, bean));
  }

  /** Omits the settings that equal the bean's own. */
  private ChildSpec<?> specification(String name, StoredSpec stored, SupervisedBean bean) {
    ChildSpec.Builder<?> spec = ChildSpec.of(bean.type()).named(name);
    StoredSpec defaults = declared(bean);
    arguments(stored.arguments()).forEach(spec::argument);
    if (stored.restart() != defaults.restart()) {
      spec.restart(stored.restart());
    }
    if (!stored.limit().equals(defaults.limit())) {
      spec.maxRestarts(stored.limit().maxRestarts(), stored.limit().window());
    }
    if (stored.stopMillis() != defaults.stopMillis()) {
      spec.shutdownTimeout(Duration.ofMillis(stored.stopMillis()));
    }
    ConstraintText.read(ReleaseVisit.without(stored.constraint()))
        .filter(where -> BeanLabels.beanIn(where).isEmpty()) // not set by a user
        .filter(where -> FitLabels.beanIn(where).isEmpty())
        .ifPresent(where -> constrain(spec, where));
    return spec.build();
  }

  static void constrain(ChildSpec.Builder<?> spec, Constraint where) {
    if (where instanceof OnNode on) {
      spec.onNode(on.node());
    } else if (where instanceof OnlyOn only) {
      spec.onlyOn(only.node());
    } else if (where instanceof WithLabels with) {
      with.labels().forEach(spec::withLabel);
    } else if (where instanceof NearTo near) {
      spec.nearTo(near.child());
    }
  }

  /** Deserializes the arguments of a child into new copies. */
  public List<Object> arguments(byte[] stored) {
    return arguments(stored, fields -> {});
  }

  /** The same for the start of a child, which is left to another release as if its state were unreadable. */
  public List<Object> arguments(String child, StoredSpec spec, Rollout rollout) {
    try {
      return rollout.read(child, spec.bean(), null, guard -> arguments(spec.arguments(), guard));
    } catch (OtherReleaseException other) {
      throw new UnreadableStateException(String.valueOf(other.getMessage()), 0);
    }
  }

  private List<Object> arguments(byte[] stored, Consumer<List<String>> guard) {
    if (stored.length == 0) {
      return List.of();
    }
    List<Object> arguments = new ArrayList<>();
    for (Object argument : codec.decode(stored, 0, stored.length, ARGUMENT, guard)) {
      arguments.add(Objects.requireNonNull(argument)); // a specification has no null arguments
    }
    return List.copyOf(arguments);
  }

  /** The existing specification as text if the wanted one differs; empty if both are equal by value. Never throws. */
  public Optional<String> difference(StoredSpec existing, StoredSpec wanted) {
    return areEqual(existing, wanted) ? Optional.empty() : Optional.of(text(existing));
  }

  /** A specification that this node cannot read is equal only to itself. */
  private boolean areEqual(StoredSpec one, StoredSpec other) {
    try {
      return withoutVisit(one).equalsIgnoringArguments(withoutVisit(other))
          && new ArgumentValues(codec).equal(one.arguments(), other.arguments());
    } catch (RuntimeException | LinkageError | StackOverflowError unreadable) {
      OperationLog.LOG.debugf(unreadable, "arguments of a '%s' not compared by value", one.bean());
      return false;
    }
  }

  private static StoredSpec withoutVisit(StoredSpec spec) {
    return spec.constrained(ReleaseVisit.without(spec.constraint()));
  }

  /** Formats a specification for messages, with its arguments. Never throws. */
  public String text(StoredSpec spec) {
    String stop = spec.stopMillis() == StoredSpec.DEFAULT_STOP
        ? ""
        : ", stops within " + Durations.format(Duration.ofMillis(spec.stopMillis()));
    String where = spec.constraint().equals(StoredSpec.ANYWHERE) ? "" : ", " + where(spec);
    return "a '" + spec.bean() + "', " + spec.restart() + ", " + spec.limit() + stop + where
        + ", arguments " + new ArgumentValues(codec).text(spec.arguments());
  }

  /** Formats the placement constraint of a child for messages. */
  public static String where(StoredSpec spec) {
    return spec.constraint().equals(StoredSpec.ANYWHERE)
        ? "anywhere"
        : ConstraintText.read(spec.constraint()).map(BeanLabels::text).orElse(spec.constraint());
  }
}
