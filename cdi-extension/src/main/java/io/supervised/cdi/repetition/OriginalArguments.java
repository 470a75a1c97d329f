package io.supervised.cdi.repetition;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;
import static java.util.function.Predicate.not;

import io.supervised.NotExecutedException;
import io.supervised.cdi.hazard.ApplicationClasses;
import io.supervised.cdi.hazard.CodeDecisions;
import io.supervised.cdi.hazard.MethodEffects;
import io.supervised.cdi.hazard.ObjectKinds;
import io.supervised.cdi.hazard.Route.Sighting;
import io.supervised.cdi.repetition.ObjectSnapshot.Part;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what a method can change in its arguments, and resets that in place for a repetition. Copies
 * would hide the method's changes from its caller. A part that other threads may change too is only compared. Used by
 * one thread at a time.
 */
final class OriginalArguments implements AutoCloseable {

  /** The parts that the running calls can change. */
  private static final Map<PartKey, Use> IN_USE = new ConcurrentHashMap<>();

  /** The number of objects whose classes a call looks at where the method only reads. A repetition looks at all. */
  private static final int SAMPLE = 1_000;

  private final Method method;
  private final @Nullable Object[] arguments;
  private final Supplier<Hazards> hazards;

  /** Null if all arguments are immutable. */
  private final @Nullable Recording recording;

  /** Null unless the calling child has passed its own instance. */
  private final @Nullable CallerState caller;

  private final Map<PartKey, Use> uses = new HashMap<>();

  /** Null until {@link #limitToChangesSoFar}. */
  private @Nullable List<Part> changedByMethod;

  private record PartKey(Object object, @Nullable Field field) {

    PartKey(Part part) {
      this(part.place().object(), part.field());
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(@Nullable Object other) {
      return other instanceof PartKey key
          && key.object == object
          && Objects.equals(key.field, field);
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

  OriginalArguments(
      InvocationContext invocation, Supplier<CodeDecisions> code, Supplier<Hazards> hazards) {
    this.hazards = hazards;
    this.method = invocation.getMethod();
    this.arguments = invocation.getParameters().clone();
    this.recording = areValues(arguments) ? null : new Recording(code.get());
    this.caller = recording == null || recording.instance == null
        ? null
        : new CallerState(recording.instance, requireNonNull(CallTransactions.current()));
    if (recording != null) {
      recording.snapshot.parts.forEach(
          part -> uses.computeIfAbsent(new PartKey(part), OriginalArguments::register));
      if (recording.tooLarge) {
        hazards
            .get()
            .warn(
                method,
                RepetitionLog.LOG.exposesTooMuch(
                    RepetitionLog.nameOf(method), ArgumentSelection.MAX_EXPOSED));
      }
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

  /** Keeps a reset from undoing what an interceptor changes from now on, unless the method has changed the same part. */
  void limitToChangesSoFar() {
    changedByMethod = recording == null ? null : recording.snapshot.changedParts();
  }

  /** Whether the method can change an object of its caller. */
  boolean canChange() {
    return caller != null || !uses.isEmpty();
  }

  /** Whether an invocation has these arguments, and not others that an interceptor has set. */
  boolean areThoseOf(InvocationContext invocation) {
    return Content.areSame(arguments, invocation.getParameters());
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
  void reset() {
    if (recording == null) {
      return;
    }
    for (Part input : recording.snapshot.inputs) {
      // The queue of a library may be a pool.
      if (!input.changed().getAsBoolean()
          || (input.place().object() instanceof Queue && recording.selection.isForeign(input))) {
        continue;
      } else if (!ArgumentSelection.isExposed(input)) {
        throw consumed(typeOf(input));
      }
      hazards
          .get()
          .report(
              method, RepetitionLog.LOG.inputExposed(RepetitionLog.nameOf(method), typeOf(input)));
    }
    resetCaller();
    List<Part> changed = requireNonNullElseGet(changedByMethod, recording.snapshot::changedParts);
    List<Part> followed =
        changed.stream().filter(not(ArgumentSelection::isExposed)).toList();
    boolean anyReset = resetAll(followed);
    // A part can be both followed and exposed.
    Set<PartKey> handled = followed.stream().map(PartKey::new).collect(Collectors.toSet());
    List<Part> exposed = changed.stream()
        .filter(part -> !handled.contains(new PartKey(part)) && part.changed().getAsBoolean())
        .toList();
    recording.checkExposed(exposed);
    anyReset |= resetAll(exposed);
    if (anyReset) {
      recording.snapshot.parts.stream().filter(ObjectSnapshot::missesOwnKey).forEach(this::reset);
    }
    recording.checkOmittedObjects();
    recording.warnOfUncheckedObjects();
  }

  /** Resets the parts that belong to this call alone, and reports the others. Returns whether it has reset any. */
  private boolean resetAll(List<Part> changed) {
    boolean anyReset = false;
    for (Part part : changed) {
      boolean byTwoThreads = requireNonNull(uses.get(new PartKey(part))).byTwoThreads;
      ArgumentSelection selection = requireNonNull(recording).selection;
      boolean shared = byTwoThreads || !canReset(part);
      if (shared && selection.isForeign(part)) {
        selection.leaveUnchecked(part);
      } else if (shared) {
        hazards
            .get()
            .report(
                method,
                RepetitionLog.LOG.sharedArgumentChanged(
                    RepetitionLog.nameOf(method), typeOf(part)));
      } else if (part.changed().getAsBoolean()) {
        reset(part);
        anyReset = true;
        if (ArgumentSelection.isExposed(part)) {
          hazards
              .get()
              .warn(
                  method,
                  RepetitionLog.LOG.exposedArgumentReset(
                      RepetitionLog.nameOf(method), typeOf(part)));
        }
      }
    }
    return anyReset;
  }

  private static boolean canReset(Part part) {
    return part.reset() != null
        && !part.place().shared()
        && !ArgumentSelection.isChangedUnderLock(part);
  }

  private static String typeOf(Part part) {
    return part.place().object().getClass().getTypeName();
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
      throw consumed(typeOf(part));
    }
  }

  private NotExecutedException consumed(String what) {
    return RepetitionLog.LOG.argumentConsumed(RepetitionLog.nameOf(method), what);
  }

  /** A snapshot of what the method can change. */
  private final class Recording {

    final ObjectSnapshot snapshot;

    /** Whether the snapshot has only a fingerprint of some exposed parts. */
    final boolean tooLarge;

    /** That of the calling child, if the arguments lead to it. */
    @Nullable
    Object instance;

    private final CodeDecisions code;
    private final Set<Class<?>> lambdas = new HashSet<>();
    private final @Nullable CallTransactions call = CallTransactions.current();
    private final ArgumentSelection selection = new ArgumentSelection(
        ApplicationClasses.of(List.of(method.getDeclaringClass())),
        !Hazards.accepts(method, RepetitionLog.INPUT_EXPOSED));
    private final MethodEffects recorded;

    /** Whether the last survey has seen all objects. */
    private boolean complete;

    Recording(CodeDecisions code) {
      this.code = code;
      for (Object each : arguments) {
        if (each != null && each.getClass().isHidden()) {
          lambdas.add(each.getClass());
        }
      }
      this.recorded = effects(SAMPLE);
      this.snapshot = selection.record(recorded, arguments);
      this.tooLarge = selection.hasOmittedParts();
    }

    /** Refuses the repetition if code that cannot be followed may have made a change which cannot be undone. */
    void checkExposed(List<Part> changed) {
      for (Part part : changed) {
        if (!canReset(part) && !selection.isForeign(part)) {
          throw RepetitionLog.LOG.exposedArgumentChanged(
              RepetitionLog.nameOf(method), "the " + typeOf(part));
        }
      }
      if (tooLarge
          && !(changed.isEmpty()
              && selection.record(recorded, arguments).omitted.matches(snapshot.omitted))) {
        throw RepetitionLog.LOG.exposedArgumentChanged(
            RepetitionLog.nameOf(method),
            "one of the more than " + ArgumentSelection.MAX_EXPOSED + " objects");
      }
    }

    /** An object of a new class can bring further code, and so lead to further objects. */
    private MethodEffects effects(int allowance) {
      Set<Sighting> further = Set.of();
      while (true) {
        MethodEffects effects = code.effectsOf(method, lambdas, further);
        ArgumentSurvey survey =
            new ArgumentSurvey(allowance, selection::hasElements, this::met).of(effects, arguments);
        further = survey.newClasses;
        if (further.isEmpty()) {
          complete = survey.isComplete();
          return effects;
        }
      }
    }

    /** A right program passes a mapper or a cache in the same way as a wrong one passes a counter. */
    void warnOfUncheckedObjects() {
      for (Class<?> type : selection.unchecked) {
        hazards
            .get()
            .warn(
                method,
                RepetitionLog.LOG.argumentUnchecked(
                    RepetitionLog.nameOf(method), type.getTypeName()));
      }
    }

    private void met(Object bean) {
      if (call != null && call.owns(bean)) {
        instance = bean;
      }
    }

    /** Refuses the repetition if an object beyond the sample has brought code that changes more than was recorded. */
    void checkOmittedObjects() {
      if (complete) {
        return;
      }
      Set<PartKey> known = new HashSet<>(uses.keySet());
      snapshot.inputs.forEach(input -> known.add(new PartKey(input)));
      MethodEffects effects = effects(Integer.MAX_VALUE);
      if (!effects.sightings().equals(recorded.sightings())) {
        ObjectSnapshot whole = selection.record(effects, arguments);
        for (Part part :
            Stream.concat(whole.inputs.stream(), whole.parts.stream()).toList()) {
          if (!known.contains(new PartKey(part))) {
            complete = false;
            throw consumed(typeOf(part));
          }
        }
      }
    }
  }
}
