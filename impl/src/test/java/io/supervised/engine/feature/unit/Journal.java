package io.supervised.engine.feature.unit;

import io.supervised.Creates;
import io.supervised.Durability;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.unit.UnitHistory.Attempt;
import io.supervised.engine.feature.unit.UnitHistory.Step;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.platform.commons.support.ReflectionSupport;

/** The entity of the simulation. Its state lists the attempts that have appended to it, and has a unique value. */
@SupervisedEntity(name = "journal")
class Journal {

  static final String PREFIX = "journal/";
  static final StateRules RULES = StateRules.of(
          Journal.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
      .orElseThrow();
  static final Codec CODEC = new Codec(
      AllowList.of(List.of(Journal.class), List.of()),
      List.of(),
      Journal.class.getClassLoader(),
      100_000,
      NoReferences.INSTANCE);
  static final Method COORDINATE = method("coordinate", int.class);
  static final Method COORDINATE_ONCE = method("coordinateOnce", int.class);
  static final Method RUN_ALONE = method("runAlone", int.class);
  static final Method PARTICIPATE = method("participate", int.class, int.class);

  /** What a query sees of a record. */
  record Content(List<Integer> items, String value) {
    static Content of(Snapshot record) {
      Snapshot state = Ledger.strip(record);
      return EntityRecord.of(record) == EntityRecord.NONE || state.isNone()
          ? new Content(List.of(), null)
          : (Content) RULES.view(Content.class).create(PREFIX, "", state, CODEC);
    }
  }

  private final SimulatedNode node;
  private final UnitHistory history;

  @Keep
  private List<Integer> items = new ArrayList<>();

  @Keep
  @Indexed(unique = true)
  private String value;

  Journal(SimulatedNode node, UnitHistory history) {
    this.node = node;
    this.history = history;
  }

  private static Method method(String name, Class<?>... parameters) {
    Method method =
        ReflectionSupport.findMethod(Journal.class, name, parameters).orElseThrow();
    method.setAccessible(true);
    return method;
  }

  static SupervisedBean bean(Supplier<Journal> instances) {
    EntityType type = new EntityType("journal");
    OnDemand demand = new OnDemand(
        type.names(),
        Optional.empty(),
        true,
        Integer.MAX_VALUE,
        Optional.of(type),
        Optional.empty());
    return BeanBuilder.from(new SupervisedBean(
            "journal", Journal.class, 1, false, false, InstanceFactory.of(instances)))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(demand))
        .withState(RULES)
        .build();
  }

  @Creates
  @UnitOfWork
  void coordinate(int operation) {
    Attempt attempt = history.begin(operation, node);
    apply(attempt, 0);
    complete(attempt, 1, node, history);
  }

  @Creates
  @UnitOfWork(repeat = false)
  void coordinateOnce(int operation) {
    coordinate(operation);
  }

  @Creates
  void runAlone(int operation) {
    history.seenByOrdinaryCall(items, node);
    coordinate(operation);
  }

  @Creates
  void participate(int number, int position) {
    Attempt attempt = history.attempt(number);
    if (position == 0) {
      attempt.coordinatedOn = node;
    }
    apply(attempt, position);
    if (attempt.operation.nested() && position + 1 < attempt.operation.steps().size()) {
      call(attempt, position + 1, node);
    }
  }

  /** The method of a unit, from its first call on. */
  static void complete(Attempt attempt, int first, SimulatedNode node, UnitHistory history) {
    IntStream.range(first, attempt.operation.steps().size())
        .filter(position -> position == first || !attempt.operation.nested())
        .forEach(position -> call(attempt, position, node));
    history.holdsAllEntities(attempt);
  }

  private static void lookUp(Attempt attempt, List<String> entities, SimulatedNode node) {
    entities.forEach(entity ->
        attempt.lookedUp.add(Map.entry(entity, Content.of(node.read(entity)).items())));
  }

  private static void call(Attempt attempt, int position, SimulatedNode from) {
    from.join(
        attempt.operation.steps().get(position).entity(), PARTICIPATE, attempt.number, position);
  }

  private void apply(Attempt attempt, int position) {
    Step step = attempt.operation.steps().get(position);
    attempt.seen.put(step.entity(), List.copyOf(items));
    lookUp(attempt, step.lookups(), node);
    if (step.appends()) {
      items.add(attempt.number);
      value = step.value();
    }
  }
}
