package io.supervised.cdi.repetition;

import static java.util.Objects.requireNonNull;

import io.supervised.NotExecutedException;
import io.supervised.cdi.hazard.ApplicationCode;
import io.supervised.cdi.hazard.ApplicationPackages;
import io.supervised.cdi.hazard.MethodEffects;
import io.supervised.cdi.hazard.MethodEffects.Action;
import io.supervised.cdi.hazard.ObjectKinds;
import io.supervised.cdi.repetition.ObjectSnapshot.Part;
import io.supervised.cdi.repetition.ObjectSnapshot.Place;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.child.commit.CallTransactions;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what a method's own code can change in its arguments, and resets that in place for a repetition. Copies
 * would hide the method's changes from its caller. A part that other threads may change too is only compared. Used by
 * one thread at a time.
 */
final class OriginalArguments implements AutoCloseable {

  /** The parts that the running calls can change. */
  private static final Map<PartKey, Use> IN_USE = new ConcurrentHashMap<>();

  private final Method method;
  private final @Nullable Object[] arguments;

  /** Null if all arguments are immutable. */
  private final @Nullable Recording recording;

  /** Null unless the calling child has passed its own instance. */
  private final @Nullable CallerState caller;

  private final Map<PartKey, Use> uses = new HashMap<>();

  private record PartKey(Object object, String field) {

    PartKey(Part part) {
      this(part.place().object(), part.field());
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof PartKey key && key.object == object && key.field.equals(field);
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(object);
    }
  }

  /** The calls that have one part. It changes only within the operations of {@link #IN_USE}. */
  private static final class Use {
    final Thread first = Thread.currentThread();
    int calls;
    volatile boolean byTwoThreads;
  }

  OriginalArguments(InvocationContext invocation, Supplier<ApplicationCode> code) {
    this.method = invocation.getMethod();
    this.arguments = invocation.getParameters().clone();
    this.recording = areValues(arguments) ? null : record(code.get());
    this.caller = recording == null || recording.instance == null
        ? null
        : new CallerState(recording.instance, requireNonNull(CallTransactions.current()));
    if (recording != null) {
      recording.snapshot.parts.forEach(
          part -> uses.computeIfAbsent(new PartKey(part), OriginalArguments::register));
    }
  }

  private static boolean areValues(@Nullable Object[] arguments) {
    for (Object each : arguments) {
      if (each != null && !ObjectKinds.isValue(each.getClass()) && !StubClass.isStub(each)) {
        return false;
      }
    }
    return true;
  }

  /** An object of a new class can bring further code, and so further effects. */
  private Recording record(ApplicationCode code) {
    Set<Class<?>> lambdas = new HashSet<>();
    Set<Class<?>> met = new HashSet<>();
    for (Object each : arguments) {
      if (each != null && each.getClass().isHidden()) {
        lambdas.add(each.getClass());
      }
    }
    while (true) {
      Recording attempt = new Recording(code.effectsOf(method, lambdas, met));
      for (int at = 0; at < arguments.length; at++) {
        Object each = arguments[at];
        if (each != null && (attempt.effects.follows(at + 1) || attempt.isOwn(each.getClass()))) {
          attempt.snapshot.add(at + 1, each);
        }
      }
      attempt.own.forEach((type, own) -> {
        if (own && !ObjectKinds.isManaged(type)) {
          met.add(type);
        }
      });
      if (attempt.effects.classes().containsAll(met)) {
        return attempt;
      }
    }
  }

  private static Use register(PartKey part) {
    return IN_USE.compute(part, (same, earlier) -> {
      Use use = earlier == null ? new Use() : earlier;
      use.calls++;
      if (use.first != Thread.currentThread()) {
        use.byTwoThreads = true;
      }
      return use;
    });
  }

  /** The method no longer uses the arguments. They can still be reset. To be called once. */
  @Override
  public void close() {
    uses.keySet()
        .forEach(
            part -> IN_USE.computeIfPresent(part, (same, use) -> --use.calls == 0 ? null : use));
  }

  /** Whether the method can change an object of its caller. */
  boolean canChange() {
    return caller != null || !uses.isEmpty();
  }

  /** Whether an invocation has these arguments, and not others that an interceptor has set. */
  boolean areThoseOf(InvocationContext invocation) {
    return ObjectSnapshot.areSame(arguments, invocation.getParameters());
  }

  /** The arguments themselves. */
  @Nullable
  Object[] values() {
    return arguments.clone();
  }

  /**
   * Gives the arguments their original content.
   *
   * @throws NotExecutedException if a repetition would miss a part of its input
   */
  void reset(Hazards hazards) {
    if (recording == null) {
      return;
    }
    for (Part input : recording.snapshot.inputs) {
      if (input.changed().getAsBoolean()) {
        throw consumed(input.place().object().getClass().getTypeName());
      }
    }
    resetCaller();
    for (Part part : recording.snapshot.changedParts()) {
      Place place = part.place();
      if (part.reset() == null
          || place.shared()
          || requireNonNull(uses.get(new PartKey(part))).byTwoThreads
          || recording.effects.can(
              Action.CHANGE_UNDER_LOCK, place.source(), place.object(), part.field())) {
        hazards.report(
            method,
            RepetitionLog.LOG.sharedArgumentChanged(
                RepetitionLog.nameOf(method), place.object().getClass().getTypeName()));
      } else {
        reset(part);
      }
    }
  }

  /** Rolls back a calling entity that has passed its own instance, because the unit has failed. */
  void rollBackCaller() {
    if (caller != null && caller.atomic) {
      resetCaller();
    }
  }

  private void resetCaller() {
    if (caller != null && !caller.reset()) {
      throw consumed("calling child");
    }
  }

  private void reset(Part part) {
    try {
      Optional.ofNullable(part.reset()).ifPresent(Runnable::run);
    } catch (UnsupportedOperationException view) {
      throw consumed(part.place().object().getClass().getTypeName());
    }
  }

  private NotExecutedException consumed(String what) {
    return RepetitionLog.LOG.argumentConsumed(RepetitionLog.nameOf(method), what);
  }

  /** A snapshot of what the method can change. */
  private final class Recording implements ObjectSnapshot.Selection {

    final MethodEffects effects;
    final ObjectSnapshot snapshot = new ObjectSnapshot(this);
    final Map<Class<?>, Boolean> own = new HashMap<>();

    /** That of the calling child, if the arguments lead to it. */
    @Nullable
    Object instance;

    private final ApplicationPackages application =
        ApplicationPackages.of(List.of(method.getDeclaringClass()));
    private final @Nullable CallTransactions call = CallTransactions.current();

    Recording(MethodEffects effects) {
      this.effects = effects;
    }

    @Override
    public boolean isOwn(Class<?> type) {
      return own.computeIfAbsent(type, application::contains);
    }

    @Override
    public boolean follows(Field field) {
      return effects.follows(field);
    }

    @Override
    public boolean remembers(Object source, Object object, @Nullable Field field) {
      String name = field == null ? "" : field.getName();
      return effects.can(Action.CHANGE, source, object, name)
          || effects.can(Action.CHANGE_UNDER_LOCK, source, object, name);
    }

    @Override
    public boolean isConsumed(Object source, Object object) {
      return effects.can(Action.ADVANCE, source, object, "")
          && !effects.can(Action.REWIND, source, object, "")
          && ObjectKinds.isCursor(object.getClass(), !isOwn(object.getClass()));
    }

    @Override
    public void metBean(Object bean) {
      if (call != null && call.owns(bean)) {
        instance = bean;
      }
    }
  }
}
