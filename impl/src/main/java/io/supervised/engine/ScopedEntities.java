package io.supervised.engine;

import io.supervised.Child;
import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.IdPage;
import io.supervised.Supervisor;
import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.call.ContextPropagation.Access;
import io.supervised.engine.call.SupervisorLocator;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.call.monitor.BlockingGuard;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.delivery.EndedEntity;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.child.state.StateView;
import io.supervised.engine.child.state.ViewLog;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.query.Query;
import io.supervised.engine.feature.query.QuerySource;
import io.supervised.engine.feature.unit.UnitLookup;
import io.supervised.engine.feature.unit.UnitScope;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.segment.Registrar.Committed;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.directory.BeanChildren;
import io.supervised.engine.segment.directory.SupervisorScope;
import io.supervised.event.EntityEnded;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entities of one type within one supervisor. Thread-safe. */
@SuppressWarnings("serial") // writeReplace substitutes a serial form
record ScopedEntities<T>(
    Class<T> type,
    EntityType entity,
    Supervisor supervisor,
    SupervisorScope scope,
    NodeSlot slot,
    Optional<Duration> deadline)
    implements Entities<T>, Serializable {
  private static final int PAGE_SIZE = 1_000;

  /** The same entities, whose operations go through an equivalent supervisor. */
  ScopedEntities<T> through(Supervisor equivalent) {
    return new ScopedEntities<>(type, entity, equivalent, scope, slot, deadline);
  }

  @Override
  public Child<T> child(String id) {
    return slot.child(type, scope, scope.full(name(id)), deadline);
  }

  @Override
  public Optional<T> ifExists(String id) {
    if (isImpossible(id)) {
      return Optional.empty();
    }
    ChildReference<T> child = (ChildReference<T>) child(id);
    BlockingGuard.check("ifExists");
    String name = child.fullName();
    node();
    checkAccess(Access.LOOKUP, name);
    return lookUp(name, false, () -> Optional.of(Snapshot.NONE).filter(any -> exists(name)))
        .map(found -> child.existingOnly().proxy());
  }

  private Optional<Snapshot> lookUp(
      String name, boolean withState, Supplier<Optional<Snapshot>> committed) {
    AccessGuard.check(() -> "a read of entity '" + name + "'");
    UnitScope unit = UnitScope.current();
    return unit == null
        ? committed.get()
        : new UnitLookup(unit, features().units(), entity, localBean(), name)
            .find(withState, childrenOn(node())::isBean, committed);
  }

  /** Only the holder of a name knows of a creation or deletion in flight. */
  private boolean exists(String name) {
    Node node = node();
    return operationsOn(node).findBean(name).filter(childrenOn(node)::isBean).isPresent();
  }

  private ChildOperations operationsOn(Node node) {
    return node.operations(spec -> slot.child(spec.type(), scope, spec.name(), deadline), deadline);
  }

  @Override
  public <V extends Record> Optional<V> read(String id, Class<V> view) {
    SupervisedBean bean = bean();
    StateView fields = fieldsOf(bean, view);
    if (isImpossible(id)) {
      return Optional.empty();
    }
    String name = scope.full(name(id));
    BlockingGuard.check("read");
    Node node = node();
    checkAccess(Access.DATA, name);
    return lookUp(
            name,
            true,
            () -> node.segments()
                .tryRead(name)
                .or(() -> operationsOn(node).readState(name))
                .filter(found -> BeanNames.all(bean).contains(found.reply().detail()))
                .map(Committed::state))
        .filter(state -> !state.isNone())
        .map(state -> view.cast(fields.create(name, id, state, node.stateCodec())));
  }

  @Override
  public <V extends Record> Optional<V> lastState(EntityEnded ended, Class<V> view) {
    StateView fields = fieldsOf(bean(), view);
    String name = scope.full(name(ended.id()));
    return Optional.of(EndedEntity.of(ended))
        .filter(observed -> observed.sender().plan().name().equals(name))
        .map(EndedEntity::lastState)
        .filter(state -> !state.isNone())
        .map(state -> view.cast(fields.create(name, ended.id(), state, node().stateCodec())));
  }

  private StateView fieldsOf(SupervisedBean bean, Class<? extends Record> view) {
    return bean.state()
        .filter(StateRules::replicatesEachCall)
        .orElseThrow(() -> ViewLog.LOG.noCommittedState(entity.name()))
        .view(view);
  }

  @Override
  public boolean delete(String id) {
    return !isImpossible(id) && supervisor.terminateChild(name(id));
  }

  /** An id from a request may be any text, but null is a mistake of the application. */
  private static boolean isImpossible(@Nullable String id) {
    return id != null && !EntityType.isId(id);
  }

  @Override
  public Stream<String> ids() {
    return Stream.iterate(
            Optional.of(ids(null, PAGE_SIZE)),
            Optional::isPresent,
            page -> page.flatMap(IdPage::next).map(from -> ids(from, PAGE_SIZE)))
        .flatMap(page -> page.orElseThrow().ids().stream());
  }

  @Override
  public IdPage ids(@Nullable String from, int limit) {
    slot.checkQuery("ids");
    checkAccessToAll();
    if (from == null) {
      queried(scope.prefix() + entity.prefix());
    }
    return read(children ->
        children.page(from, limit, (name, entry) -> entity.idOf(scope.local(name)), IdPage::new));
  }

  @Override
  public long count() {
    slot.checkQuery("count");
    checkAccessToAll();
    queried(scope.prefix() + entity.prefix());
    return read(BeanChildren::count);
  }

  @Override
  public EntityQuery query() {
    return new Query(new QuerySource(
        bean(),
        scope.prefix() + entity.prefix(),
        () -> {
          checkAccessToAll(); // for each page, because a query can outlive its user
          return features().queries;
        },
        deadline,
        this::queried));
  }

  /** Needs a started node, which learns from the members how a bean that it lacks is restricted. */
  private void checkAccess(Access access, String name) {
    slot.checkAccess(access, name, () -> Optional.of(entity.name()));
  }

  private void checkAccessToAll() {
    node();
    slot.propagation.checkAccess(Access.DATA, () -> Optional.of(entity.name()));
  }

  /** A library that queries its own entities expects to see only committed states, and the application cannot change it. */
  private void queried(String prefix) {
    AccessGuard.check(() -> "a query of '" + prefix + "'");
    if (UnitScope.current() != null && !ProductClasses.contains(bean().type().getName())) {
      UnitScope.queried(prefix);
    }
  }

  private SupervisedBean bean() {
    return localBean().orElseThrow(() -> ViewLog.LOG.noBean(entity.name()));
  }

  private Optional<SupervisedBean> localBean() {
    return slot.beans.stream()
        .filter(each -> each.entity().filter(entity::equals).isPresent())
        .findAny();
  }

  private <R> R read(Function<BeanChildren, R> query) {
    Node node = node();
    return node.entities(entity.name(), deadline).read(() -> query.apply(childrenOn(node)));
  }

  private Node node() {
    return slot.nodeFor("The lookup of " + this, deadline);
  }

  private BeanChildren childrenOn(Node node) {
    return node.directory().childrenOf(entity.name(), scope.prefix() + entity.prefix());
  }

  private String name(@Nullable String id) {
    if (id == null || !EntityType.isId(id)) {
      String fault = id == null ? "null" : id.isEmpty() ? "empty" : "too long";
      throw EngineLog.LOG.invalidId(entity.name(), fault, MAX_ID_LENGTH);
    }
    return entity.childName(id);
  }

  private Object writeReplace() {
    return new SerialForm(type, scope.supervisor());
  }

  /** What a session holds. */
  private record SerialForm(Class<?> type, String supervisor) implements Serializable {
    Object readResolve() throws InvalidObjectException {
      return SupervisorLocator.find()
          .flatMap(locator -> locator.supervisor(supervisor))
          .orElseThrow(() -> new InvalidObjectException(CallLog.LOG.noSupervisor(type.getName())))
          .entities(type);
    }
  }

  @Override
  public String toString() {
    return "entities of type '" + entity.name() + "'";
  }

  private FeatureWiring features() {
    node(); // waits for the start, or throws
    return slot.features();
  }
}
