package io.supervised.lock;

import io.supervised.ClusterNode;
import io.supervised.NotExecutedException;
import io.supervised.Supervisor;
import io.supervised.spi.LockCatalog;
import io.supervised.spi.SavedStates;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * <b>Internal:</b> shows locks and semaphores to operators, and releases locks. It reads their saved states, because a held lock may be
 * passivated, and a call would activate it or create an unknown one. Thread-safe.
 */
@ApplicationScoped
public class HeldLocks implements LockCatalog {

  private static final System.Logger LOG = System.getLogger("io.supervised.lock");

  private record Held(UUID hold, HeldLock lock) {}

  @Inject
  Supervisor supervisor;

  @Override
  public List<HeldLock> held(SavedStates states) {
    return states.childrenOf(LockChild.class).stream()
        .flatMap(child -> lockOf(child).flatMap(name -> find(states, name)).stream())
        .toList();
  }

  @Override
  public List<HeldLock> permits(SavedStates states) {
    return states.childrenOf(SemaphoreChild.class).stream()
        .flatMap(child -> permits(states, child.substring(SemaphoreChild.PREFIX.length())).stream())
        .toList();
  }

  @Override
  public List<HeldLock> permits(SavedStates states, String name) {
    List<ClusterNode> members = supervisor.nodes();
    return states
        .read(SemaphoreChild.class, SemaphoreChild.PREFIX + name, SemaphoreChild.View.class)
        .stream()
        .flatMap(state -> state.held().stream())
        .filter(permit -> members.contains(permit.claim().node()))
        .map(permit -> new HeldLock(
            name,
            permit.fence(),
            permit.claim().node(),
            Optional.of(permit.claim().owner()),
            Optional.empty()))
        .toList();
  }

  @Override
  public Optional<HeldLock> find(SavedStates states, String name) {
    return read(states, name).map(Held::lock);
  }

  @Override
  public Optional<String> lockOf(String child) {
    return child.startsWith(LockChild.PREFIX)
        ? Optional.of(child.substring(LockChild.PREFIX.length()))
        : Optional.empty();
  }

  @Override
  public HeldLock release(SavedStates states, String name, OptionalLong fence) {
    Held held = read(states, name)
        .orElseThrow(() -> new NotExecutedException("SUPV01411: Lock '" + name
            + "' is not held. The command 'locks' lists the held locks"));
    long expected = fence.orElse(held.lock().fence());
    if (expected != held.lock().fence()
        || !supervisor
            .child(LockChild.class, LockChild.PREFIX + name)
            .call(lock -> lock.release(held.hold()))) {
      throw new NotExecutedException("SUPV01412: Lock '" + name + "' is not held with fence "
          + expected + ", so nothing was released. The command 'locks' shows its current holder");
    }
    LOG.log(
        Level.WARNING,
        "SUPV01410: An operator released lock '" + name + "', held with fence " + expected
            + " on node '" + held.lock().node().name()
            + "'. The holder is not notified: check that it has stopped");
    return held.lock();
  }

  private Optional<Held> read(SavedStates states, String name) {
    return states
        .read(LockChild.class, LockChild.PREFIX + name, LockChild.View.class)
        .flatMap(state -> heldIn(state, name));
  }

  private Optional<Held> heldIn(LockChild.View state, String name) {
    ClusterNode node = state.node();
    if (state.holder() == null || node == null || !supervisor.nodes().contains(node)) {
      return Optional.empty();
    }
    Optional<Instant> since = Optional.ofNullable(state.sinceMillis()).map(Instant::ofEpochMilli);
    return Optional.of(new Held(
        state.holder(),
        new HeldLock(name, state.fence(), node, Optional.ofNullable(state.owner()), since)));
  }
}
