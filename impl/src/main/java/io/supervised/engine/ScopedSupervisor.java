package io.supervised.engine;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ChildInfo;
import io.supervised.ChildPage;
import io.supervised.ChildSpec;
import io.supervised.ClusterNode;
import io.supervised.Departure;
import io.supervised.Entities;
import io.supervised.Explanation;
import io.supervised.OutcomeUnknownException;
import io.supervised.PassivatedPage;
import io.supervised.PlannedMove;
import io.supervised.Responsibility;
import io.supervised.StartResult;
import io.supervised.StartResult.AlreadyStarted;
import io.supervised.StartResult.Rejected;
import io.supervised.StartResult.Started;
import io.supervised.Supervisor;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.base.stub.StubHandler;
import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.call.ContextPropagation.Access;
import io.supervised.engine.call.monitor.BlockingGuard;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.commit.OutsideEffects;
import io.supervised.engine.child.ledger.RetryDelays;
import io.supervised.engine.feature.outbox.LibraryOutbox;
import io.supervised.engine.feature.unit.UnitScope;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.segment.directory.SupervisorScope;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Failures;
import io.supervised.spi.LibraryNode;
import io.supervised.spi.Outbox;
import io.supervised.spi.ValueCodec;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A supervisor as its users see it: the names in its {@link SupervisorScope}, on the node that it shares with others.
 * Thread-safe.
 */
public class ScopedSupervisor implements Supervisor {

  private static final int PAGE_SIZE = 1_000;

  private final SupervisorScope scope;
  final NodeSlot slot;
  private final Optional<Duration> deadline;
  private final int pageSize;

  /** Creates a supervisor whose calls and operations have the given deadline, or else the configured default. */
  ScopedSupervisor(SupervisorScope scope, NodeSlot slot, Optional<Duration> deadline) {
    this(scope, slot, deadline, PAGE_SIZE);
  }

  /** Creates a supervisor that streams children in pages of the given size. */
  ScopedSupervisor(
      SupervisorScope scope, NodeSlot slot, Optional<Duration> deadline, int pageSize) {
    this.pageSize = pageSize;
    this.scope = scope;
    this.slot = slot;
    this.deadline = deadline;
  }

  @Override
  public <T> Child<T> child(Class<T> type, String name) {
    return slot.child(type, scope, scope.full(name), deadline);
  }

  @Override
  public <T> Entities<T> entities(Class<T> type) {
    return new ScopedEntities<>(type, slot.entityType(type), this, scope, slot, deadline);
  }

  @Override
  public <T> Child<T> startChild(ChildSpec<T> spec) {
    BlockingGuard.check("startChild");
    ChildSpec<T> full = full(spec);
    String description = ChildOperations.describeStart(full);
    ChildOperations operations = operations(description);
    if (recorded(
            () -> operations.await(description, operations.start(full)),
            ScopedSupervisor::mayHaveStarted)
        instanceof Rejected rejected) {
      throw rejected.why();
    }
    return child(spec.type(), spec.name());
  }

  @Override
  public <T> CompletionStage<Child<T>> startChildAsync(ChildSpec<T> spec) {
    requireNonNull(spec, "spec");
    CompletableFuture<Child<T>> child = new CompletableFuture<>();
    try {
      ChildSpec<T> full = full(spec);
      ChildOperations operations = operations(ChildOperations.describeStart(full));
      var start = operations.start(full);
      OutsideEffects.Attempt attempt = OutsideEffects.beginOperation();
      var _ = start.whenCompleteAsync(
          (result, failure) -> attempt.continueWith(() -> {
            if (result == null) {
              Throwable reason = ChildOperations.reason(failure);
              attempt.ended(reason);
              child.completeExceptionally(reason);
            } else if (result instanceof Rejected rejected) {
              attempt.ended(rejected.why());
              child.completeExceptionally(rejected.why());
            } else {
              if (result instanceof AlreadyStarted) {
                attempt.hadNoEffect();
              }
              child.complete(child(spec.type(), spec.name()));
            }
          }),
          operations.context().callbacks());
    } catch (RuntimeException notStarted) {
      child.completeExceptionally(notStarted);
    }
    return child;
  }

  private <T> ChildSpec<T> full(ChildSpec<T> spec) {
    slot.checkEntityName(spec);
    return scope.full(spec);
  }

  @Override
  public List<StartResult> startChildren(Collection<? extends ChildSpec<?>> specs) {
    BlockingGuard.check("startChildren");
    StartResult[] results = new StartResult[specs.size()];
    List<ChildSpec<?>> given = List.copyOf(specs);
    List<ChildSpec<?>> valid = new ArrayList<>();
    List<Integer> indexes = new ArrayList<>();
    for (int index = 0; index < results.length; index++) {
      try {
        valid.add(full(given.get(index)));
        indexes.add(index);
      } catch (IllegalArgumentException invalid) {
        results[index] = new Rejected(given.get(index).name(), invalid);
      }
    }
    List<StartResult> started = recorded(
        () -> operations("The start of " + results.length + " children").startAll(valid),
        all -> all.stream().anyMatch(ScopedSupervisor::mayHaveStarted));
    for (int i = 0; i < started.size(); i++) {
      results[indexes.get(i)] = result(given.get(indexes.get(i)), started.get(i));
    }
    return List.of(results);
  }

  private StartResult result(ChildSpec<?> spec, StartResult full) {
    if (full instanceof Started) {
      return new Started(child(spec.type(), spec.name()));
    } else if (full instanceof AlreadyStarted present) {
      return new AlreadyStarted(child(spec.type(), spec.name()), present.node());
    }
    return new Rejected(spec.name(), ((Rejected) full).why());
  }

  @Override
  public boolean terminateChild(String name) {
    BlockingGuard.check("terminateChild");
    String full = scope.full(name);
    ChildOperations operations = operationsInUnit("The termination of child '" + full + "'");
    if (!ChildBoundSupervisor.isStoppingItself(full)) {
      slot.checkAccess(
          Access.DATA, full, () -> entityTypeOf(name).or(() -> operations.findBean(full)));
    }
    // A rollback undoes the child's own termination, and that of a unit of work.
    return (OutsideEffects.isCallOf(full) || UnitScope.current() != null)
        ? operations.terminate(full)
        : recorded(() -> operations.terminate(full), existed -> existed);
  }

  /** The name of an entity begins with that of its type, so its check needs no request, and does not depend on its existence. */
  private Optional<String> entityTypeOf(String name) {
    return slot.beans.stream()
        .flatMap(bean -> bean.entity().stream())
        .filter(type -> name.startsWith(type.prefix()))
        .map(EntityType::name)
        .findFirst();
  }

  /** The termination by an operator or the test kit, which gives up the reliable messages that cannot be delivered at once. */
  boolean forceTermination(String name) {
    String full = scope.full(name);
    return operationsInUnit("The termination of child '" + full + "'").forceTermination(full);
  }

  /** Runs an operation, and records its effect for the call on this thread. */
  private static <V> V recorded(Supplier<V> operation, Predicate<V> hadEffect) {
    OutsideEffects.Attempt attempt = OutsideEffects.beginOperation();
    try {
      V result = operation.get();
      if (!hadEffect.test(result)) {
        attempt.hadNoEffect();
      }
      return result;
    } catch (RuntimeException failed) {
      attempt.ended(failed);
      throw failed;
    }
  }

  private static boolean mayHaveStarted(StartResult result) {
    return result instanceof Started
        || (result instanceof Rejected rejected
            && rejected.why() instanceof OutcomeUnknownException);
  }

  @Override
  public void restartChild(String name) {
    BlockingGuard.check("restartChild");
    String full = scope.full(name);
    operations("The restart of child '" + full + "'").restart(full);
  }

  @Override
  public void move(String name, String node) {
    BlockingGuard.check("move");
    String full = scope.full(name);
    operations("The move of child '" + full + "'").move(full, node);
  }

  /** The operations that change children, which a unit of work could not undo. */
  private ChildOperations operations(String description) {
    Supplier<String> effect = () -> "t" + description.substring(1);
    AccessGuard.check(effect);
    UnitScope.exclude(effect);
    OutsideEffects.recordUnkeyedOperation();
    return operationsInUnit(description);
  }

  private ChildOperations operationsInUnit(String description) {
    return slot.nodeFor(description, deadline)
        .operations(spec -> slot.child(spec.type(), scope, spec.name(), deadline), deadline);
  }

  @Override
  public CompletionStage<Void> drain() {
    return slot.node()
        .map(running -> running.drain().request())
        .orElseGet(() -> CompletableFuture.failedFuture(
            EngineLog.LOG.commandWithoutNode("The drain of the node")))
        .minimalCompletionStage();
  }

  @Override
  public Optional<ChildActivation> currentActivation() {
    return slot.current().flatMap(Node::currentActivation);
  }

  @Override
  public LibraryNode libraryNode() {
    return new SlotLibraryNode(slot);
  }

  @Override
  public ValueCodec codec(Class<?> bean) {
    return new BeanValueCodec(slot, bean);
  }

  @Override
  public Outbox outbox(String receiver) {
    return new LibraryOutbox(receiver, new OutboxHost(slot, deadline.orElse(slot.deadline)), true);
  }

  @Override
  public Map<String, Class<?>> entityTypes() {
    Map<String, Class<?>> types = new TreeMap<>();
    slot.beans.forEach(
        bean -> bean.entity().ifPresent(type -> types.put(type.name(), bean.type())));
    return types;
  }

  @Override
  public boolean isInUnitOfWork() {
    return UnitScope.current() != null;
  }

  @Override
  public Failures failures() {
    return new NodeFailures(() -> slot.current()
        .map(node -> node.host().deliveries().retryDelays())
        .orElse(RetryDelays.SPREAD));
  }

  @Override
  public void checkRoles(Class<?> bean, Method method) {
    slot.propagation.checkRoles(bean, method);
  }

  @Override
  public void resume() {
    slot.node().orElseThrow(EngineLog.LOG::notRunning).drain().resume();
  }

  @Override
  public List<PlannedMove> rebalance() {
    return inScope(slot.node().map(Node::rebalance).orElse(List.of()));
  }

  // The queries, which the node answers from its own copy of the registry.

  @Override
  public List<ClusterNode> nodes() {
    return directory().map(Directory::nodes).orElse(List.of());
  }

  @Override
  public ClusterNode localNode() {
    return directory().map(Directory::localNode).orElseThrow(EngineLog.LOG::notRunning);
  }

  @Override
  public Departure departureOf(ClusterNode node) {
    return directory().map(known -> known.departureOf(node)).orElse(Departure.UNKNOWN);
  }

  @Override
  public boolean hasQuorum() {
    return directory().map(Directory::hasQuorum).orElse(false);
  }

  @Override
  public Optional<ClusterNode> nodeFor(String name) {
    String full = scope.full(name);
    return registry("nodeFor").flatMap(running -> running.nodeFor(full));
  }

  @Override
  public Optional<Responsibility> responsibleFor(String name) {
    String full = scope.full(name);
    return registry("responsibleFor").flatMap(running -> running.responsibleFor(full));
  }

  @Override
  public boolean isMine(String name) {
    String full = scope.full(name);
    return registry("isMine").map(running -> running.isMine(full)).orElse(false);
  }

  @Override
  public Optional<ClusterNode> whereIs(String name) {
    String full = scope.full(name);
    return registry("whereIs").flatMap(running -> running.whereIs(full));
  }

  @Override
  public Optional<ChildInfo> find(String name) {
    String full = scope.full(name);
    return registry("find").flatMap(running -> running.find(full)).map(this::local);
  }

  @Override
  public Optional<ChildSpec<?>> specOf(String name) {
    String full = scope.full(name);
    return registry("specOf").flatMap(running -> running.specification(full)).map(scope::local);
  }

  @Override
  public Optional<ChildInfo> whois(Object instance) {
    return registry("whois")
        .flatMap(running -> fullName(running, instance).filter(scope::has).flatMap(running::find))
        .map(this::local);
  }

  private Optional<String> fullName(Directory running, Object instance) {
    if (instance instanceof ChildReference<?> reference) {
      return Optional.of(reference.fullName()).filter(name -> reference.isFrom(slot));
    }
    StubHandler handler = StubClass.handlerOf(instance);
    return handler == null
        ? running.nameOfInstance(instance)
        : Optional.ofNullable(handler.child());
  }

  @Override
  public List<ChildInfo> children() {
    return registry("children").map(Directory::children).orElse(List.of()).stream()
        .filter(this::isInScope)
        .map(this::local)
        .toList();
  }

  @Override
  public ChildPage children(@Nullable String from, int limit) {
    return registry("children")
        .map(running -> running.children(from, limit, this::isInScope))
        .map(page -> new ChildPage(page.children().stream().map(this::local).toList(), page.next()))
        .orElseGet(() -> new ChildPage(List.of(), Optional.empty()));
  }

  @Override
  public Stream<ChildInfo> streamChildren() {
    return Stream.iterate(
            Optional.of(children(null, pageSize)),
            Optional::isPresent,
            page -> page.flatMap(ChildPage::next).map(from -> children(from, pageSize)))
        .flatMap(page -> page.orElseThrow().children().stream());
  }

  @Override
  public long countChildren() {
    return registry("countChildren")
        .map(running -> running.countChildren(this::isInScope))
        .orElse(0L);
  }

  @Override
  public boolean exists(String name) {
    String full = scope.full(name);
    slot.checkAccess(Access.LOOKUP, full, () -> entityTypeOf(name));
    return registry("exists")
        .map(running -> running.requireComplete(full).exists(full))
        .orElse(false);
  }

  @Override
  public boolean isPassivated(String name) {
    String full = scope.full(name);
    slot.checkAccess(Access.LOOKUP, full, () -> entityTypeOf(name));
    return registry("isPassivated")
        .map(running -> running.requireComplete(full).passivated().contains(full))
        .orElse(false);
  }

  @Override
  public PassivatedPage passivatedChildren(@Nullable String from, int limit) {
    return registry("passivatedChildren")
        .map(running -> running.requireComplete(null).passivated().page(from, limit, scope))
        .orElseGet(() -> new PassivatedPage(List.of(), Optional.empty()));
  }

  @Override
  public long countPassivatedChildren() {
    return registry("countPassivatedChildren")
        .map(running -> running.requireComplete(null).passivated().count(scope))
        .orElse(0L);
  }

  @Override
  public Set<String> localChildren() {
    return directory().map(Directory::localChildren).orElse(Set.of()).stream()
        .filter(scope::has)
        .map(scope::local)
        .collect(Collectors.collectingAndThen(
            Collectors.toCollection(TreeSet::new), Collections::unmodifiableSet));
  }

  @Override
  public Explanation explain(String name) {
    String full = scope.full(name);
    slot.checkQuery("explain");
    Explanation found =
        slot.node().orElseThrow(EngineLog.LOG::notRunning).explainer().explain(full);
    return new Explanation(
        name,
        found.segment(),
        found.holder(),
        found.candidates(),
        found.moves(),
        found.child().map(this::local),
        found.why());
  }

  @Override
  public List<PlannedMove> planRebalance() {
    return inScope(slot.node().map(node -> node.planner().plan()).orElse(List.of()));
  }

  /** Selects the moves of this supervisor's children, and converts their names to those within the supervisor. */
  private List<PlannedMove> inScope(List<PlannedMove> all) {
    return all.stream()
        .filter(move -> scope.has(move.child()))
        .map(move ->
            new PlannedMove(scope.local(move.child()), move.from(), move.to(), move.reason()))
        .toList();
  }

  private boolean isInScope(ChildInfo child) {
    return scope.has(child.name());
  }

  private ChildInfo local(ChildInfo child) {
    return child.named(scope.local(child.name())).startedFrom(() -> child.spec().map(scope::local));
  }

  /** The directory, for a query that reads the registry. */
  private Optional<Directory> registry(String method) {
    slot.checkQuery(method);
    return directory();
  }

  private Optional<Directory> directory() {
    return slot.node().map(Node::directory);
  }
}
