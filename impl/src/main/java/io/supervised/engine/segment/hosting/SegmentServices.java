package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.core.State;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.SegmentEvents;
import io.supervised.engine.segment.entity.EntityExpiry;
import io.supervised.engine.segment.group.GroupRoster;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The components that all segments of a node share. Holds no behaviour of its own. */
public final class SegmentServices {

  final SegmentPlan plan;
  final Supplier<State> state;
  final ChildHost children;
  final ChildRegistry registry;
  final SegmentEvents events;
  final SegmentThreads threads;
  final SegmentCommandSender commands;
  final SegmentTable segments;
  final GroupWatch groups;
  final ShutdownOrder shutdown;
  final RestorePause pause;
  final SegmentReader reader;
  final SegmentCommits commits;
  final RowTakeovers claims;
  final RestoredStates restored;
  final EntityExpiry expiry;
  final FailedScans failedScans;
  final Map<Class<?>, Function<SegmentAccess, ?>> partFactories = new ConcurrentHashMap<>();

  /** Whether the node has yet to pass a check that must precede the start of any child. */
  volatile boolean held;

  /** Creates the components; {@code state} supplies the protocol state as of the time of the call. */
  public SegmentServices(
      SegmentPlan plan,
      Supplier<State> state,
      ChildHost children,
      ChildRegistry registry,
      SegmentEvents events,
      SegmentThreads threads,
      PlacedNames names,
      SegmentCommandSender commands) {
    this.plan = plan;
    this.state = state;
    this.children = children;
    this.registry = registry;
    this.events = events;
    this.threads = threads;
    this.commands = commands;
    this.segments = new SegmentTable(threads, names, plan.homeOf());
    this.groups =
        new GroupWatch(new GroupRoster(plan.groups()), registry, threads, segments::reconcile);
    this.shutdown = new ShutdownOrder(groups, children, state, segments, threads);
    this.pause = new RestorePause(registry, state, threads, segments.values());
    this.reader = new SegmentReader(plan, registry, threads, names, groups, pause);
    this.commits =
        new SegmentCommits(registry.committer(), threads, state, reader, segments::get, events);
    this.claims = new RowTakeovers(reader, children.problems());
    this.restored = new RestoredStates(plan.hasLocalStore(), children, threads);
    this.expiry = new EntityExpiry(plan::bean, children);
    this.failedScans = new FailedScans(segments::isOpen, InstantSource.system());
  }
}
