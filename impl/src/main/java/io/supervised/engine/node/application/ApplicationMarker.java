package io.supervised.engine.node.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.State;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.OperationLog;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Records which application has last started on a store, to detect applications that share it without meeting as
 * members. The marker is the state of a name that no child can have, which earlier versions carry along.
 */
public final class ApplicationMarker {

  /** How often {@link #check} is to be called after the join. */
  public static final Duration INTERVAL = Duration.ofSeconds(30);

  static final String KEY = RegistryKey.stateOf("\u0005application");

  private final ChildRegistry registry;
  private volatile boolean compared;
  private volatile Optional<Problem> problem = Optional.empty();

  public ApplicationMarker(ChildRegistry registry) {
    this.registry = registry;
  }

  /** Compares the marker with this node once, and replaces it. It does not fail, so that an outage cannot prevent a start. */
  public void check(State state) {
    if (!compared) {
      try {
        compareAndRecord(state);
        compared = true;
      } catch (RuntimeException unavailable) {
        OperationLog.LOG.debug("the application of the store is compared later", unavailable);
      }
    }
  }

  private void compareAndRecord(State state) {
    ApplicationIdentity local = new ApplicationIdentity(state.self().labels());
    Optional<ChildEntry> marker = registry.read(KEY, Consistency.AVAILABLE);
    Optional<ApplicationIdentity> stored =
        marker.map(entry -> decode(entry.stateOf(DesiredState.NO_OPERATION).bytes()));
    problem = stored
        .filter(last -> !isMember(last, state)) // MemberComparison reports those
        .flatMap(last -> local.conflictWith(last, false))
        .map(OperationLog.LOG::storeOfOtherApplication)
        .map(message -> new Problem("store-other-application", message, 1, Instant.now()));
    problem.ifPresent(found -> OperationLog.LOG.warn(found.message()));
    // A node without beans of its own would erase the evidence.
    if (!local.ownBeans().isEmpty() && !stored.equals(Optional.of(local))) {
      record(local, marker.map(entry -> entry.written().sequence()).orElse(0L));
    }
  }

  /** Lasts until the node stops. Thread-safe. */
  public Optional<Problem> problem() {
    return problem;
  }

  private static boolean isMember(ApplicationIdentity application, State state) {
    return state.members().stream()
        .anyMatch(member -> new ApplicationIdentity(member.labels()).equals(application));
  }

  /** The time orders the markers of nodes that have not seen each other's. */
  private void record(ApplicationIdentity application, long previous) {
    Version version =
        new Version(Version.NONE.grant(), Math.max(previous + 1, System.currentTimeMillis()));
    DesiredState content = new DesiredState.SavedState(
        DesiredState.NO_OPERATION, new Snapshot(0, encode(application)).withOldestLineage());
    registry.put(KEY, new ChildEntry(content, version, version, null));
  }

  static byte[] encode(ApplicationIdentity application) {
    return String.join("\n", new TreeSet<>(application.labels())).getBytes(UTF_8);
  }

  static ApplicationIdentity decode(byte[] content) {
    return new ApplicationIdentity(new String(content, UTF_8).lines().collect(Collectors.toSet()));
  }
}
