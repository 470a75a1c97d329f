package io.supervised.engine;

import io.supervised.ChildInfo;
import io.supervised.ChildPage;
import io.supervised.ChildSpec;
import io.supervised.ClusterNode;
import io.supervised.Explanation;
import io.supervised.PassivatedPage;
import io.supervised.PlannedMove;
import io.supervised.Responsibility;
import io.supervised.Supervisor;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.base.stub.StubHandler;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.node.EngineLog;
import io.supervised.engine.node.Node;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.segment.directory.RebalancePlanner;
import io.supervised.engine.segment.directory.SupervisorScope;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The queries of a supervisor, answered from its node's memory with the names of its {@link SupervisorScope}. Thread-safe. */
abstract class ScopedQueries implements Supervisor {

  private final SupervisorScope scope;
  private final NodeSlot slot;
  private final int pageSize;

  /** Creates queries that stream children in pages of the given size. */
  ScopedQueries(SupervisorScope scope, NodeSlot slot, int pageSize) {
    this.scope = scope;
    this.slot = slot;
    this.pageSize = pageSize;
  }

  @Override
  public List<ClusterNode> nodes() {
    return directory().map(Directory::nodes).orElse(List.of());
  }

  @Override
  public ClusterNode localNode() {
    return directory().map(Directory::localNode).orElseThrow(EngineLog.LOG::notRunning);
  }

  @Override
  public boolean hasQuorum() {
    return directory().map(Directory::hasQuorum).orElse(false);
  }

  @Override
  public Optional<ClusterNode> nodeFor(String name) {
    String full = scope.full(name);
    return directory().flatMap(running -> running.nodeFor(full));
  }

  @Override
  public Optional<Responsibility> responsibleFor(String name) {
    String full = scope.full(name);
    return directory().flatMap(running -> running.responsibleFor(full));
  }

  @Override
  public boolean isMine(String name) {
    String full = scope.full(name);
    return directory().map(running -> running.isMine(full)).orElse(false);
  }

  @Override
  public Optional<ClusterNode> whereIs(String name) {
    String full = scope.full(name);
    return directory().flatMap(running -> running.whereIs(full));
  }

  @Override
  public Optional<ChildInfo> find(String name) {
    String full = scope.full(name);
    return directory().flatMap(running -> running.find(full)).map(this::local);
  }

  @Override
  public Optional<ChildSpec<?>> specOf(String name) {
    String full = scope.full(name);
    return directory().flatMap(running -> running.specification(full)).map(scope::local);
  }

  @Override
  public Optional<ChildInfo> whois(Object instance) {
    return directory()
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
    return directory().map(Directory::children).orElse(List.of()).stream()
        .filter(this::isInScope)
        .map(this::local)
        .toList();
  }

  @Override
  public ChildPage children(@Nullable String from, int limit) {
    return directory()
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
    return directory().map(running -> running.countChildren(this::isInScope)).orElse(0L);
  }

  @Override
  public boolean exists(String name) {
    String full = scope.full(name);
    return directory().map(running -> running.exists(full)).orElse(false);
  }

  @Override
  public boolean isPassivated(String name) {
    String full = scope.full(name);
    return directory().map(running -> running.passivated().contains(full)).orElse(false);
  }

  @Override
  public PassivatedPage passivatedChildren(@Nullable String from, int limit) {
    return directory()
        .map(running -> running.passivated().page(from, limit, scope))
        .orElseGet(() -> new PassivatedPage(List.of(), Optional.empty()));
  }

  @Override
  public long countPassivatedChildren() {
    return directory().map(running -> running.passivated().count(scope)).orElse(0L);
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
    return inScope(slot.node().map(Node::planner).map(RebalancePlanner::plan).orElse(List.of()));
  }

  /** Selects the moves of this supervisor's children, and converts their names to those within the supervisor. */
  List<PlannedMove> inScope(List<PlannedMove> all) {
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

  private Optional<Directory> directory() {
    return slot.node().map(Node::directory);
  }
}
