package io.supervised.engine.state;

import static io.supervised.engine.state.StateMessages.MESSAGES;

import io.supervised.Durability;
import io.supervised.SerializationException;
import io.supervised.Stateful;
import io.supervised.engine.codec.Codec;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the state of a bean's children is, and when it is kept. Immutable. */
public final class StateRules {

  private static final String STATE = "state";

  private final StateForm form;
  private final Durability durability;
  private final Duration interval;
  private final int version;
  private final StateCallbacks callbacks;
  private final boolean checkpoints;

  private StateRules(
      StateForm form,
      StateCallbacks callbacks,
      Durability durability,
      Duration interval,
      int version,
      boolean checkpoints) {
    this.callbacks = callbacks;
    this.checkpoints = checkpoints;
    this.form = form;
    this.durability = durability;
    this.interval = interval;
    this.version = version;
  }

  /**
   * Those of a class; empty if it has no state.
   *
   * @param interval for {@link Durability#EVERY}
   * @param version of the class
   */
  public static Optional<StateRules> of(
      Class<?> type, Durability durability, Duration interval, int version) {
    if (!hasState(type)) {
      return Optional.empty();
    }
    StateForm form =
        Stateful.class.isAssignableFrom(type) ? new Snapshots(type) : new KeptFields(type);
    return Optional.of(
        new StateRules(form, StateCallbacks.of(type), durability, interval, version, true));
  }

  /** Whether a class is {@link Stateful} or has kept fields. */
  public static boolean hasState(Class<?> type) {
    return Stateful.class.isAssignableFrom(type) || !KeptFields.of(type).isEmpty();
  }

  /** The same rules with or without a local checkpoint after each call. */
  public StateRules withCheckpoints(boolean enabled) {
    return new StateRules(form, callbacks, durability, interval, version, enabled);
  }

  /** What keeps the state of a class from being kept: one sentence each. */
  public static List<String> objections(Class<?> type) {
    List<String> objections = new ArrayList<>(KeptFields.objections(type));
    if (Stateful.class.isAssignableFrom(type) && !KeptFields.of(type).isEmpty()) {
      objections.add("is Stateful and has fields with @Keep: it can be one of both; remove one");
    }
    objections.addAll(StateCallbacks.objections(type, hasState(type)));
    return objections;
  }

  /** Whether a snapshot is taken after each call. */
  public boolean hasCheckpoints() {
    return checkpoints || replicatesEachCall();
  }

  public boolean replicatesEachCall() {
    return durability == Durability.EACH_CALL;
  }

  public StateCallbacks callbacks() {
    return callbacks;
  }

  public Durability durability() {
    return durability;
  }

  /** For {@link Durability#EVERY}. */
  public Duration interval() {
    return interval;
  }

  /** The state at this moment; throws whatever the code of the subject throws. */
  public Snapshot take(Subject subject, Codec codec) throws Exception {
    try {
      @Nullable Object[] values = form.read(subject);
      return values == null ? Snapshot.NONE : new Snapshot(version, codec.encode(values, STATE));
    } catch (InvocationTargetException thrown) {
      throw target(thrown);
    }
  }

  /**
   * Sets a state; throws whatever the code of the subject throws.
   *
   * @throws NewerStateException if a newer version wrote it
   */
  public void restore(Subject subject, Snapshot state, Codec codec) throws Exception {
    if (state.version() > version) {
      throw MESSAGES.newer(state.version(), version);
    }
    try {
      byte[] bytes = state.bytes();
      @Nullable Object[] values = codec.decode(bytes, 0, bytes.length, STATE);
      form.restore(subject, values, state.version());
    } catch (InvocationTargetException thrown) {
      throw target(thrown);
    }
  }

  /**
   * Sets the state of an instance that is in use; throws whatever the code of the subject throws.
   *
   * @return false if the instance has another state afterwards: {@link Stateful#restore} may add to what the instance holds
   */
  public boolean overwrite(Subject subject, Snapshot state, Codec codec) throws Exception {
    if (state.isNone()) {
      return false;
    }
    restore(subject, state, codec);
    if (form instanceof KeptFields) {
      return true;
    }
    Snapshot result = take(subject, codec);
    return result.hasSameContent(state)
        || (!result.isNone() && haveEqualCopies(result, state, codec));
  }

  /** Hash tables serialize their capacity, so a copy of one need not have its bytes. */
  private boolean haveEqualCopies(Snapshot one, Snapshot other, Codec codec) throws Exception {
    return Arrays.equals(
        codec.encode(new Object[] {value(one, codec)}, STATE),
        codec.encode(new Object[] {value(other, codec)}, STATE));
  }

  /** Invokes callbacks of the subject; throws whatever they throw. */
  public static void invoke(Subject subject, List<Method> callbacks) throws Exception {
    try {
      for (Method callback : callbacks) {
        subject.invoke(callback, new Object[0]);
      }
    } catch (InvocationTargetException thrown) {
      throw target(thrown);
    }
  }

  /**
   * A state as a value: what {@link Stateful#snapshot} has returned, or the values of all fields with {@link io.supervised.Keep} by their
   * names.
   */
  public Object value(Snapshot state, Codec codec) throws Exception {
    byte[] bytes = state.bytes();
    return form.asOne(codec.decode(bytes, 0, bytes.length, STATE));
  }

  /** How much a state looks like one of this bean, from 0 to 1. One that cannot be read fits no bean. */
  public double fit(Snapshot state, Codec codec) {
    if (state.isNone()) {
      return form instanceof Snapshots ? 1 : 0;
    }
    try {
      return form.fit(codec.decode(state.bytes(), 0, state.bytes().length, STATE));
    } catch (SerializationException unreadable) {
      return 0;
    }
  }

  private static Exception target(InvocationTargetException thrown) {
    Throwable target = thrown.getTargetException();
    if (target instanceof Error error) {
      throw error;
    }
    return target instanceof Exception exception ? exception : thrown;
  }
}
