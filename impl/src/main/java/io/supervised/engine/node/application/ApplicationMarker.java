package io.supervised.engine.node.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.State;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.OperationLog;
import java.time.Duration;
import java.util.Optional;

/**
 * Records which application has last started on a store, for the {@link ApplicationCheck} of later starts. The marker is the
 * state of a name that no child can have, which earlier versions carry along.
 */
public final class ApplicationMarker {

  /** How often {@link #update} is to be called after the join. */
  public static final Duration INTERVAL = Duration.ofSeconds(2);

  static final String KEY = RegistryKey.stateOf("\u0005application");

  private final ChildRegistry registry;
  private volatile boolean updated;

  public ApplicationMarker(ChildRegistry registry) {
    this.registry = registry;
  }

  /** Replaces the marker once. It does not fail, so that an outage cannot prevent a start. */
  public void update(State state) {
    if (!updated) {
      try {
        replace(new ApplicationIdentity(state.self().labels()));
        updated = true;
      } catch (RuntimeException unavailable) {
        OperationLog.LOG.debug("the application of the store is recorded later", unavailable);
      }
    }
  }

  private void replace(ApplicationIdentity local) {
    Optional<ChildEntry> marker = registry.read(KEY, Consistency.AVAILABLE);
    Optional<ApplicationIdentity> stored = marker.map(ApplicationMarker::applicationIn);
    // A node without beans of its own would erase the evidence.
    boolean saysLess = local.beans().isEmpty()
        || (local.ownBeans().isEmpty()
            && stored.filter(last -> !last.ownBeans().isEmpty()).isPresent());
    if (!saysLess && !stored.equals(Optional.of(local))) {
      write(registry, KEY, encode(local), marker);
    }
  }

  static ApplicationIdentity applicationIn(ChildEntry marker) {
    return decode(marker.stateOf(DesiredState.NO_OPERATION).bytes());
  }

  /** The time orders the markers of nodes that have not seen each other's. */
  static void write(ChildRegistry registry, String key, byte[] bytes, Optional<ChildEntry> before) {
    long previous = before.map(entry -> entry.written().sequence()).orElse(0L);
    Version version =
        new Version(Version.NONE.grant(), Math.max(previous + 1, System.currentTimeMillis()));
    DesiredState content = new DesiredState.SavedState(
        DesiredState.NO_OPERATION, new Snapshot(0, bytes).withOldestLineage());
    registry.put(key, new ChildEntry(content, version, version, null));
  }

  static byte[] encode(ApplicationIdentity application) {
    return application.text().getBytes(UTF_8);
  }

  static ApplicationIdentity decode(byte[] content) {
    return ApplicationIdentity.parse(new String(content, UTF_8));
  }
}
