package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.group.ChildGroups;
import io.supervised.engine.segment.group.GroupDependencies;
import io.supervised.engine.segment.group.GroupRoster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A node of a {@link GroupSimulation}, whose actions on children take effect after a random delay. */
final class SimulatedGroupNode extends SimulatedSegmentContext {

  private final ClusterNode self;
  private final GroupSimulation simulation;
  private final GroupRoster roster;
  private final Map<String, SegmentSupervisor> segments = new HashMap<>();
  private final Map<String, Runnable> closings = new HashMap<>();
  private final Map<String, InFlightWrites> writes = new HashMap<>();
  private boolean dead;

  SimulatedGroupNode(ClusterNode self, GroupSimulation simulation, ChildGroups groups) {
    this.self = self;
    this.simulation = simulation;
    this.roster = new GroupRoster(groups);
    simulation.registry.forEach(roster::learn);
  }

  static boolean runsOn(ChildEntry entry, ClusterNode node) {
    ChildInfo report = entry.report();
    return report != null
        && report.state() == ChildState.ACTIVE
        && report.node().equals(node);
  }

  void open(String child, Token grant, DeclaredChild declared) {
    SegmentSupervisor segment = new SegmentSupervisor(
        List.of(declared), grant, new SegmentContext(this, this::writeState, this, this));
    segments.put(child, segment);
    segment.open();
    later(() -> {
      simulation.registry.forEach(roster::learn);
      ChildEntry known = simulation.registry.get(child);
      segment.loaded(known == null ? Map.of() : Map.of(child, known));
      reconcileAll();
    });
  }

  void close(String child, Runnable then) {
    if (closings.putIfAbsent(child, then) == null) {
      SegmentSupervisor segment = requireNonNull(segments.get(child));
      later(() -> {
        segment.close();
        closeIfClosed(child);
      });
    }
  }

  private void closeIfClosed(String child) {
    Runnable then = closings.get(child);
    SegmentSupervisor segment = segments.get(child);
    boolean written = simulation.releasesEarly
        || writes.computeIfAbsent(child, none -> new InFlightWrites()).isEmpty();
    if (then != null && segment != null && segment.isClosed() && written) {
      closings.remove(child);
      segments.remove(child);
      then.run();
    }
  }

  void die() {
    dead = true;
  }

  private void later(Runnable event) {
    simulation.later(() -> {
      if (!dead) {
        event.run();
      }
    });
  }

  void onEntry(String child, ChildEntry entry) {
    if (!dead && roster.learn(child, entry)) {
      reconcileAll();
    }
  }

  void reconcileAll() {
    simulation.children.forEach(child -> {
      SegmentSupervisor segment = segments.get(child);
      if (segment != null) {
        segment.reconcile(child);
      }
    });
  }

  void ended(String child, Token token, ActivationOutcome ending) {
    SegmentSupervisor segment = segments.get(child);
    if (segment != null) {
      segment.ended(child, token, ending);
      closeIfClosed(child);
    }
  }

  @Override
  public void load() {
    // open() answers
  }

  @Override
  public void opened() {
    // the simulation does not wait for it
  }

  @Override
  public void closed() {
    // checked after each event that may close a segment
  }

  @Override
  public void start(StartRequest request) {
    String child = request.child();
    Token token = request.token();
    simulation.begins(child, token);
    later(() -> {
      SegmentSupervisor segment = segments.get(child);
      if (segment != null) {
        segment.started(child, token);
      }
    });
  }

  @Override
  public void stop(String child, Token token, StopReason reason) {
    later(() -> simulation.ended(child, token, ExitReason.ASKED));
  }

  @Override
  public void restartAfter(String child, Token token, Duration delay) {
    later(() -> {
      SegmentSupervisor segment = segments.get(child);
      if (segment != null) {
        segment.restartDue(child, token);
      }
    });
  }

  @Override
  public void put(String child, ChildEntry entry) {
    roster.learn(child, entry);
    writes.computeIfAbsent(child, none -> new InFlightWrites()).add(child, entry);
    later(() -> {
      simulation.written(child, entry);
      requireNonNull(writes.get(child)).done(child, entry.written());
      closeIfClosed(child);
    });
    later(this::reconcileAll);
  }

  @Override
  public Optional<GroupDependencies> groupDependencies(String child) {
    return roster.dependenciesOf(child, this::isMember);
  }

  private boolean isMember(ClusterNode node) {
    return simulation.members.contains(node);
  }

  @Override
  public ClusterNode self() {
    return self;
  }

  private CompletionStage<WriteOutcome> writeState(String child, ChildEntry state) {
    throw new AssertionError("no child has state");
  }

  @Override
  public Runnable prepareDeletion(String child, StoredSpec spec, Version version) {
    return () -> {}; // no child has state
  }

  @Override
  public CompletionStage<Optional<DesiredState.SavedState>> readStateFrom(
      int number, String child) {
    throw new AssertionError("nothing comes from other segments");
  }

  @Override
  public void handOff(String child, ChildEntry next, SegmentHint to) {
    throw new AssertionError("nothing goes to other segments");
  }

  @Override
  public void retryLater(String child) {
    // no reply is ever pending
  }

  @Override
  public boolean mayWrite() {
    return true;
  }

  @Override
  public boolean mayAcknowledge(GridView before, GridView after) {
    return true;
  }
}
