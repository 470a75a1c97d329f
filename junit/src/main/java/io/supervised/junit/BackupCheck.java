package io.supervised.junit;

import io.supervised.Child;
import io.supervised.SerializationException;
import io.supervised.Supervised;
import io.supervised.cdi.definition.AdapterCheck;
import io.supervised.engine.admin.backup.BackupReader;
import io.supervised.engine.admin.backup.BackupSummary;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.call.ChildReferences;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.Route;
import io.supervised.engine.child.ledger.StoredOutcomes;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.state.StateDifferences;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.AdapterRules;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.query.IndexedFields;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.placement.UnclaimedStates;
import io.supervised.spi.ValueAdapter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks in a unit test that the states in a backup load with the current classes. It starts no container and creates no bean, so
 * constructors of state classes and migrations run, but {@code Stateful.restore} does not. Each pending reminder and outgoing
 * message must fit a handler of its receiver, and each stored result of a keyed call must fit the return type of a method. Immutable.
 *
 * <pre>{@code
 * BackupCheck.of(Order.class, Cart.class).assertLoads(Path.of("src/test/resources/shop.backup"));
 * }</pre>
 */
public final class BackupCheck {
  private static final int MAX_BYTES = 256 << 20;
  private static final int MAX_LISTED = 20;

  private final List<Class<?>> types;
  private final List<String> allowed;
  private final List<String> ignored;
  private final List<AdapterDefinition> adapters;

  /**
   * The result of a check that has passed.
   *
   * @param states how many states were loaded
   * @param unknownFields the stored fields that the classes lack and do not declare as {@code Removed}, as {@code bean: path} for a
   *     state, and as {@code bean: class path} for a message or result
   * @param guessedClasses the stored classes that were matched by their simple name or their fields alone, as {@code bean: stored ->
   *     current}; {@code FormerNames} on the current class confirms a match
   */
  public record Result(long states, Set<String> unknownFields, Set<String> guessedClasses) {

    /**
     * A result without guessed classes.
     *
     * @param states the number of states that were loaded
     * @param unknownFields the stored fields that the classes lack
     */
    public Result(long states, Set<String> unknownFields) {
      this(states, unknownFields, Set.of());
    }
  }

  private BackupCheck(
      List<Class<?>> types,
      List<String> allowed,
      List<String> ignored,
      List<AdapterDefinition> adapters) {
    this.adapters = adapters;
    this.types = types;
    this.allowed = allowed;
    this.ignored = ignored;
  }

  /**
   * Returns a check for the application's {@code @Supervised} classes.
   *
   * @param beans the classes of the supervised beans
   * @return the check
   */
  public static BackupCheck of(Class<?>... beans) {
    return new BackupCheck(List.of(beans), List.of(), List.of(), List.of());
  }

  /**
   * Returns this check with the patterns of {@code supervised.serialization.allow}.
   *
   * @param patterns the allowed classes or packages
   * @return a check that allows them
   */
  public BackupCheck allowing(String... patterns) {
    return new BackupCheck(types, List.of(patterns), ignored, adapters);
  }

  /**
   * Returns this check with the application's value adapters. The built-in ones always apply.
   *
   * @param instances the application's adapters
   * @return a check that uses them
   * @throws IllegalArgumentException if these adapters would fail a deployment
   */
  public BackupCheck adapting(ValueAdapter<?, ?>... instances) {
    List<AdapterDefinition> definitions =
        Stream.of(instances).map(AdapterRules::define).toList();
    List<String> errors = AdapterCheck.definitionErrors(definitions);
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", errors));
    }
    return new BackupCheck(types, allowed, ignored, definitions);
  }

  /**
   * Returns this check without the children of the beans with these names, and without the messages to them.
   *
   * @param beans the names of the beans
   * @return a check that skips them
   */
  public BackupCheck ignoring(String... beans) {
    return new BackupCheck(types, allowed, List.of(beans), adapters);
  }

  /**
   * Loads each state, reminder, outgoing message and stored result of a backup, including those that an open unit of
   * work would commit.
   *
   * @param backup the backup file
   * @return what was loaded
   * @throws AssertionError if one of them does not fit or no bean claims it; names the first 20 children with field path and types.
   *     Also if the file lacks pages with keys, receipts, reminders or messages; names all such children
   * @throws IllegalArgumentException if the file is no complete backup, or a class is no valid supervised bean
   * @throws UncheckedIOException if the file cannot be read
   */
  public Result assertLoads(Path backup) {
    Run run = new Run();
    List<BackupSummary.Gap> gaps;
    try (InputStream in = Files.newInputStream(backup)) {
      gaps = BackupReader.read(in, run::check).gaps();
      run.checkOutboxes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    List<String> findings = new ArrayList<>();
    if (run.failed > 0) {
      findings.add(run.failed + " states in " + backup + " do not load:" + run.failures);
    }
    gaps.stream()
        .filter(gap -> !ignored.contains(run.beanOfChild.getOrDefault(gap.child(), "")))
        .forEach(gap -> findings.add(gap.message()));
    if (!findings.isEmpty()) {
      throw new AssertionError(String.join("\n", findings));
    }
    return new Result(
        run.loaded,
        Collections.unmodifiableSet(run.unknown),
        Collections.unmodifiableSet(run.guessed));
  }

  private static Supervised annotation(Class<?> type) {
    return Stream.<Class<?>>concat(
            Stream.of(type), Stream.of(type.getAnnotations()).map(Annotation::annotationType))
        .flatMap(annotated -> BeanAnnotations.definition(annotated).stream())
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(type.getName() + " is not @Supervised"));
  }

  private static <T> Child<T> detached(Class<T> type, String name) {
    return new ChildReference<>(StubClass.of(type), name, name, child -> {
      throw new IllegalStateException("A backup check cannot call child '" + child + "'");
    });
  }

  private record Deployed(Class<?> type, StoredValues values) {}

  private final class Run {
    private final Map<String, StateRules> beans = new TreeMap<>();
    private final Map<String, Deployed> deployed = new TreeMap<>();
    private final Map<String, String> beanOfChild = new HashMap<>();
    private final Map<String, List<PendingMessage>> outboxes = new TreeMap<>();
    private final Set<String> unknown = new TreeSet<>();
    private final Set<String> guessed = new TreeSet<>();
    private final StringBuilder failures = new StringBuilder();
    private final Codec codec;
    private long loaded;
    private long failed;

    Run() {
      ClassLoader loader =
          types.isEmpty() ? BackupCheck.class.getClassLoader() : types.get(0).getClassLoader();
      AllowList classes = AllowList.of(
              Stream.concat(types.stream(), Stream.of(Registrar.class)).toList(), allowed)
          .withExceptionsInArchivesOf(types)
          .withExceptions(types.stream()
              .flatMap(type -> Stream.of(annotation(type).keepOn()))
              .toList());
      codec = new Codec(
          classes, adapters, loader, MAX_BYTES, new ChildReferences(types, BackupCheck::detached));
      types.forEach(this::add);
    }

    private void add(Class<?> type) {
      Supervised annotation = annotation(type);
      List<String> objections = new ArrayList<>(StateRules.definitionErrors(type));
      objections.addAll(IndexedFields.definitionErrors(type, adapters));
      if (!objections.isEmpty()) {
        throw new IllegalArgumentException(type.getName() + ": " + String.join("; ", objections));
      }
      List<String> names = Stream.concat(
              Stream.of(BeanNames.declared(type, annotation.name())), BeanNames.former(type))
          .toList();
      StateRules.of(
              type, annotation.durability(), Duration.ZERO, annotation.stateVersion(), adapters)
          .ifPresent(rules -> names.forEach(name -> beans.put(name, rules)));
      names.forEach(name ->
          deployed.put(name, new Deployed(type, new StoredValues(type, codec, differences(name)))));
    }

    private StoredValues.Differences differences(String bean) {
      return new StoredValues.Differences() {
        @Override
        public void unknownField(String field) {
          unknown.add(bean + ": " + field.replaceAll("\\[\\d+]", "[]"));
        }

        @Override
        public void guessedClass(String stored, String local) {
          guessed.add(bean + ": " + stored + " -> " + local);
        }
      };
    }

    void check(SavedChild child) {
      Optional<String> recorded = UnclaimedStates.beanOf(child.readEntry());
      recorded.ifPresent(bean -> beanOfChild.put(child.name(), bean));
      Snapshot record = child.readState().map(DesiredState.SavedState::state).orElse(Snapshot.NONE);
      if (record.isNone()
          || child.readState().orElseThrow().startId().equals(OperationIds.REMAINDER)) {
        return;
      }
      String bean = recorded.orElseGet(() -> bestFit(Ledger.strip(record)));
      if (!ignored.contains(bean)
          && checkRecord(child.name(), bean, record)
          && !Ledger.strip(record).isNone()) {
        loaded++;
      }
    }

    private boolean checkRecord(String child, String bean, Snapshot record) {
      Snapshot state = Ledger.strip(record);
      UnitFacts.Intent intent = Ledger.unitsOf(record).intent();
      return passes(
              child,
              "its reminders, messages or keys",
              () -> checkLedger(child, bean, Ledger.of(record)))
          && (state.isNone() || checkState(child, bean, state))
          && (intent == null || checkRecord(child, bean, intent.next()));
    }

    private void checkLedger(String child, String bean, Ledger ledger) {
      if (!ledger.messages().isEmpty() || deployed.containsKey(bean)) {
        StoredValues values = deployed(bean).values();
        ledger.messages().stream()
            .filter(PendingMessage::isReminder)
            .forEach(reminder -> values.readMessage(reminder.payload()));
        ledger.messages().stream()
            .filter(PendingMessage::isEvent)
            .forEach(event -> values.readEvent(event.payload()));
        new StoredOutcomes(values, codec).check(ledger);
        if (!ledger.outbox().isEmpty()) {
          outboxes.put(child, ledger.outbox());
        }
      }
    }

    /** Runs after all children were read, because a receiver may follow its sender in the backup. */
    void checkOutboxes() {
      outboxes.forEach((sender, outbox) -> {
        var _ = outbox.stream()
            .filter(message -> !message.isEvent())
            .allMatch(message -> passes(
                sender,
                "its message to '" + message.receiver() + "'",
                () -> checkMessage(message)));
      });
    }

    /** A receiver that is not in the backup may be created later, as a child of any bean of the right type. */
    private void checkMessage(PendingMessage message) {
      String bean = beanOfChild.get(message.receiver());
      if (bean != null && ignored.contains(bean)) {
        return;
      }
      Route.ToChild route = (Route.ToChild) message.route();
      RuntimeException failure = new IllegalArgumentException(
          "no bean that could receive it has the type by which it was sent. Pass the receiver's class, or add @FormerNames to the type");
      for (Deployed receiver : bean == null ? deployed.values() : List.of(deployed(bean))) {
        try {
          if (route.reaches(receiver.type())) {
            var _ = receiver.values().readMessage(message.payload());
            return;
          }
        } catch (SerializationException | IllegalArgumentException unreadable) {
          failure = unreadable;
        }
      }
      throw failure;
    }

    private Deployed deployed(String bean) {
      return Optional.ofNullable(deployed.get(bean))
          .orElseThrow(() -> new IllegalArgumentException("none of the classes is a bean '" + bean
              + "'. Pass its class, add @FormerNames, or ignore it"));
    }

    private boolean passes(String child, String what, Runnable check) {
      try {
        check.run();
        return true;
      } catch (UnreadableStateException
          | SerializationException
          | IllegalArgumentException unreadable) {
        fail(child, what + " cannot be read: " + unreadable.getMessage());
        return false;
      }
    }

    private boolean checkState(String child, String bean, Snapshot state) {
      StateRules rules = beans.get(bean);
      if (rules == null) {
        fail(
            child,
            "none of the classes is a bean '" + bean
                + "' with state. Pass its class, add @FormerNames, or ignore it");
        return false;
      }
      try {
        StateDifferences found = rules.check(child, state, codec);
        found.unknownFields().forEach(differences(bean)::unknownField);
        found.guessedClasses().forEach(differences(bean)::guessedClass);
        return true;
      } catch (UnreadableStateException unreadable) {
        fail(child, String.valueOf(unreadable.getMessage()));
        return false;
      }
    }

    /** The level 1 release did not record the bean of a passivated child. */
    private String bestFit(Snapshot state) {
      TreeMap<Double, String> byFit = new TreeMap<>(Map.of(0.0, "unknown"));
      beans.forEach((name, rules) -> byFit.putIfAbsent(rules.matchScore(state, codec), name));
      return byFit.lastEntry().getValue();
    }

    private void fail(String child, String reason) {
      if (failed++ < MAX_LISTED) {
        failures.append("\n  ").append(child).append(": ").append(reason);
      }
    }
  }
}
