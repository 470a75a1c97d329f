package io.supervised.engine.child.state;

import io.supervised.Durability;
import io.supervised.Stateful;
import io.supervised.TransactionalState;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.Shape;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Defines the state of a bean's children, and when it is saved. Thread-safe. */
public final class StateRules {

  /** The upper bound of {@code supervised.state.max-size}. */
  public static final int HARD_LIMIT = 256 << 20;

  private final StateForm form;
  private final Durability durability;
  private final Duration interval;
  private final int version;
  private final StateCallbacks callbacks;
  private final boolean checkpoints;
  private final boolean transactional;
  private final StateEncoder plainEncoder;
  private final Optional<MigrationMethod> migration;
  private final Adapters adapters;
  private final IndexDeclarations indexed;
  private final Map<Class<?>, Object> derived = new ConcurrentHashMap<>();
  private final Map<Class<?>, StateView> views = new ConcurrentHashMap<>();
  private final Set<String> reportedFields = ConcurrentHashMap.newKeySet();

  private StateRules(
      StateForm form,
      Durability durability,
      Duration interval,
      int version,
      boolean checkpoints,
      boolean transactional,
      Adapters adapters) {
    this.adapters = adapters;
    this.callbacks = StateCallbacks.of(form.schema().bean());
    this.checkpoints = checkpoints;
    this.transactional = transactional;
    this.form = form;
    this.plainEncoder = new StateEncoder(form.schema(), null, true);
    this.migration = MigrationMethod.of(form.schema().bean());
    this.durability = durability;
    this.interval = interval;
    this.version = version;
    this.indexed = IndexDeclarations.of(form.schema().bean());
  }

  /**
   * Returns the rules for a class; empty if it has no state.
   *
   * @param interval for {@link Durability#EVERY}
   * @param version the {@code stateVersion} of the class
   */
  public static Optional<StateRules> of(
      Class<?> type,
      Durability durability,
      Duration interval,
      int version,
      List<AdapterDefinition> adapters) {
    if (!hasState(type)) {
      return Optional.empty();
    }
    return Optional.of(new StateRules(
        formOf(type),
        durability,
        interval,
        version,
        true,
        type.isAnnotationPresent(TransactionalState.class),
        adapters(type, adapters)));
  }

  /** Tolerates two adapters for one type, which are a definition error of their own. */
  public static Adapters adapters(Class<?> type, List<AdapterDefinition> definitions) {
    Set<Class<?>> seen = new HashSet<>();
    return new Adapters(
        definitions.stream().filter(each -> seen.add(each.type())).toList(), type.getClassLoader());
  }

  /** Returns the rules for a bean without state, whose children commit only reminders, messages and receipts. */
  public static StateRules ofStateless() {
    Adapters none = adapters(StateRules.class, List.of());
    return new StateRules(
        formOf(Object.class), Durability.HANDOFF, Duration.ZERO, 0, true, false, none);
  }

  public boolean isStateless() {
    return schema().types().isEmpty();
  }

  private static StateForm formOf(Class<?> type) {
    return Stateful.class.isAssignableFrom(type)
        ? new StatefulForm(type)
        : new KeepFieldsForm(type);
  }

  /** Whether a class is {@link Stateful} or has kept fields. */
  public static boolean hasState(Class<?> type) {
    return Stateful.class.isAssignableFrom(type) || !KeepFieldsForm.of(type).isEmpty();
  }

  /** The same rules with or without a local checkpoint after each call. */
  public StateRules withCheckpoints(boolean enabled) {
    return new StateRules(form, durability, interval, version, enabled, transactional, adapters);
  }

  /** The same rules as with {@link TransactionalState}. */
  public StateRules withinTransactions() {
    return new StateRules(form, durability, interval, version, checkpoints, true, adapters);
  }

  /** Whether the state is written within the transactions of the bean's methods. */
  public boolean isTransactional() {
    return transactional;
  }

  /** Definition errors in the state of a class, one sentence each. */
  public static List<String> definitionErrors(Class<?> type) {
    List<String> definitionErrors = new ArrayList<>(KeepFieldsForm.definitionErrors(type));
    if (Stateful.class.isAssignableFrom(type) && !KeepFieldsForm.of(type).isEmpty()) {
      definitionErrors.add(
          "is Stateful and has fields with @Keep: the two are mutually exclusive; remove one");
    }
    definitionErrors.addAll(StateCallbacks.definitionErrors(type, hasState(type)));
    definitionErrors.addAll(MigrationMethod.definitionErrors(type, hasState(type)));
    if (hasState(type)) {
      definitionErrors.addAll(formOf(type).schema().objections());
    }
    return definitionErrors;
  }

  /** Whether a snapshot is taken after each call. */
  public boolean hasCheckpoints() {
    return checkpoints || replicatesEachCall();
  }

  public boolean replicatesEachCall() {
    return durability == Durability.EACH_CALL;
  }

  public Adapters adapters() {
    return adapters;
  }

  /** What a feature derives from these rules, once for each type. The function must not ask for another such value. */
  public <T> T derived(Class<T> type, Function<StateRules, T> derivation) {
    Object known = derived.get(type);
    return type.cast(
        known != null ? known : derived.computeIfAbsent(type, first -> derivation.apply(this)));
  }

  public IndexDeclarations indexed() {
    return indexed;
  }

  /** Throws {@link IllegalArgumentException} if the record does not fit the kept fields. */
  public StateView view(Class<? extends Record> view) {
    return views.computeIfAbsent(view, first -> new StateView(this, view));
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

  /** The bean's {@code stateVersion}. */
  public int version() {
    return version;
  }

  /** Differs between releases whose state classes differ. */
  public int fingerprint() {
    return schema().fingerprint();
  }

  /** The shared encoder for states without unknown values or sections. */
  StateEncoder plainEncoder() {
    return plainEncoder;
  }

  StateForm form() {
    return form;
  }

  BeanSchema schema() {
    return form.schema();
  }

  Optional<MigrationMethod> migration() {
    return migration;
  }

  void reportUnknown(String child, Map<String, String> paths) {
    paths.forEach((field, path) -> {
      if (reportedFields.add(field)) {
        EvolutionLog.LOG.unknownField(child, path, schema().bean().getName());
      }
    });
  }

  /**
   * Reads a state as a start would, but without an instance of the bean, and returns what differs in this release.
   *
   * @throws UnreadableStateException if the state does not fit
   */
  public StateDifferences check(String child, Snapshot record, Codec codec) {
    Snapshot state = LedgerSection.strip(record);
    if (state.isNone()) {
      return new StateDifferences(List.of(), Map.of());
    }
    try {
      return new StateDecoder(this, codec).decode(state).differences();
    } catch (MismatchException mismatch) {
      throw unreadable(child, state, mismatch);
    }
  }

  static UnreadableStateException unreadable(
      String child, Snapshot state, MismatchException mismatch) {
    UnreadableStateException unreadable = new UnreadableStateException(
        EvolutionLog.LOG.unreadableState(child, String.valueOf(mismatch.getMessage())),
        state.version());
    Stream.of(mismatch.getSuppressed()).forEach(unreadable::addSuppressed);
    return unreadable;
  }

  /** Invokes callbacks of the subject; throws whatever they throw. */
  public static void invoke(StateOwner subject, List<Method> callbacks) throws Exception {
    for (Method callback : callbacks) {
      invoke(subject, callback);
    }
  }

  /** Invokes one method of the subject; throws whatever it throws. */
  static @Nullable Object invoke(StateOwner subject, Method method, Object... arguments)
      throws Exception {
    try {
      return subject.invoke(method, arguments);
    } catch (InvocationTargetException thrown) {
      if (thrown.getTargetException() instanceof Error error) {
        throw error;
      }
      throw thrown.getTargetException() instanceof Exception exception ? exception : thrown;
    }
  }

  /**
   * Decodes a state to the result of {@link Stateful#snapshot}, or to the values of all {@link io.supervised.Keep}
   * fields by name.
   */
  public Object value(Snapshot state, Codec codec) {
    StateDecoder decoder = new StateDecoder(this, codec);
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    try {
      fields.putAll(decoder.legacy().asWritten(decoder.document(state).root()));
    } catch (MismatchException otherClasses) {
      decoder
          .decode(state)
          .values()
          .forEach((at, value) -> fields.put(schema().root().fields().get(at).current(), value));
    }
    return form instanceof StatefulForm
        ? Objects.requireNonNullElse(fields.get("snapshot"), fields)
        : fields;
  }

  /** Scores how well a state matches this bean, from 0 to 1. An unreadable state matches no bean. */
  public double matchScore(Snapshot state, Codec codec) {
    if (state.isNone()) {
      return form instanceof StatefulForm ? 1 : 0;
    }
    try {
      Shape stored = new StateDecoder(this, codec).document(state).root().shape();
      if (form instanceof StatefulForm) {
        return StateForm.isStateful(stored)
                && schema().types().get(0).raw().isInstance(value(state, codec))
            ? 1
            : 0;
      }
      List<Name> local = schema().root().fields();
      long common = stored.fields().stream()
          .filter(field -> local.stream().anyMatch(field::matches))
          .count();
      return (double) common / (stored.fields().size() + local.size() - common);
    } catch (MismatchException | UnreadableStateException unreadable) {
      return 0;
    }
  }
}
