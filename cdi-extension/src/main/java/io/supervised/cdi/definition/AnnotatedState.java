package io.supervised.cdi.definition;

import io.supervised.Durability;
import io.supervised.Supervised;
import io.supervised.TransactionalState;
import io.supervised.cdi.config.ConfigReader;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.CallModes;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.engine.feature.query.IndexedFields;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Derives the state rules of a bean from its class, its annotation and the configuration. */
public record AnnotatedState(
    Class<?> type,
    String name,
    Supervised annotation,
    ConfigReader config,
    List<AdapterDefinition> adapters,
    Transactions transactions) {

  /** The JTA transactions that the methods of a bean have. */
  public enum Transactions {
    NONE,
    /** They may use another data source than the store. */
    SEPARATE,
    /** Their persistence units use the data source of the store. */
    ON_STORE
  }

  private static final Duration USUAL = Duration.ofSeconds(1);
  private static final Duration SHORTEST = Duration.ofMillis(10);
  private static final Duration LONGEST = Duration.ofDays(1);

  /** The durabilities that promise something, which a bean without state cannot keep. */
  private static final Set<Durability> SAVING = Set.of(Durability.EACH_CALL, Durability.EVERY);

  /** Reports each invalid value to {@code objections}, and uses the default in its place. */
  public Optional<StateRules> rules(Consumer<String> objections) {
    StateRules.definitionErrors(type).forEach(objections);
    IndexedFields.definitionErrors(type, adapters).forEach(objections);
    if (annotation.stateVersion() < 0) {
      objections.accept(
          "has the stateVersion " + annotation.stateVersion() + "; make it 0 or more");
    }
    Durability durability = config.durability(name, type, annotation.durability());
    Optional<StateRules> rules = StateRules.of(
        type,
        isTransactional() ? Durability.EACH_CALL : durability,
        config.saveEvery(name, interval(objections)),
        annotation.stateVersion(),
        adapters);
    if (rules.isEmpty()) {
      config.hasNoState(name);
      if (isTransactional()) {
        objections.accept(
            "has @TransactionalState, but no state: put @Keep on fields, or remove it");
      }
      if (SAVING.contains(annotation.durability()) && EntityType.of(type).isEmpty()) {
        objections.accept(
            "has a durability, but no state: implement Stateful, put @Keep on fields, or remove it");
      }
    }
    if (rules.isPresent()) {
      checkConcurrency(objections);
      if (!rules.get().replicatesEachCall() && rules.get().indexed().hasAny()) {
        objections.accept(
            "has @Indexed fields, but its queries would miss calls with the durability "
                + durability + "; remove that setting");
      }
    }
    return rules
        .map(present -> present.withCheckpoints(config.checkpoints(name)))
        .map(this::implied);
  }

  /** Otherwise a crash after the commit would leave rows without their state. */
  private StateRules implied(StateRules rules) {
    String message = DefinitionLog.LOG.transactionalStateImplied(type.getName());
    if (transactions != Transactions.ON_STORE
        || rules.isTransactional()
        || !rules.replicatesEachCall()
        || Hazards.accepts(type, message)) {
      return rules;
    }
    DefinitionLog.LOG.info(message);
    return rules.withinTransactions();
  }

  private boolean isTransactional() {
    return type.isAnnotationPresent(TransactionalState.class);
  }

  private void checkConcurrency(Consumer<String> objections) {
    CallModes modes = new CallModes(type);
    if (isTransactional()
        || transactions != Transactions.NONE
        || !modes.methods(CallMode::atomic).isEmpty()) {
      modes
          .methods(CallMode::writesConcurrently)
          .forEach(
              method -> objections.accept(
                  "its method " + method
                      + "() is @Concurrent, so the rollback of another call would discard its changes: add @ReadOnly, or remove @Concurrent"));
    }
  }

  private Duration interval(Consumer<String> objections) {
    try {
      Duration interval = Durations.parse(annotation.saveEvery());
      if (interval.compareTo(SHORTEST) >= 0 && interval.compareTo(LONGEST) <= 0) {
        return interval;
      }
    } catch (DateTimeParseException notADuration) {
      // reported below
    }
    objections.accept("its saveEvery '" + annotation.saveEvery()
        + "' is not a duration of 10ms to 24h; correct it");
    return USUAL;
  }
}
