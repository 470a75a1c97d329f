package io.supervised.engine.cluster.patch;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.MergeView;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jspecify.annotations.Nullable;

/**
 * Probes a suspected member until it answers or leaves the view. It counts unanswered probes instead of time, so a pause of this process
 * convicts no member. Public for JGroups, which creates it.
 *
 * <p>Can be removed once VERIFY_SUSPECT2 repeats a lost probe, and repeats a suspicion that the membership drops during a merge.
 */
public final class SuspectVerifier extends VERIFY_SUSPECT2 {

  /** Probes within one timeout. */
  static final int PROBES = 4;

  /** A process whose connection is open has not ended, and may only be slow. */
  private static final int PROBES_WHILE_CONNECTED = 5 * PROBES;

  private final Map<Address, Suspicion> suspicions = new HashMap<>();
  private List<Address> members = List.of();
  private @Nullable Future<?> next;

  private static final class Suspicion {
    int probes;
    boolean confirmed;
    boolean dead;

    /** The probes of a member that is only watched; 0 once there is a reason to suspect it. */
    int patience;

    Suspicion(int patience) {
      this.patience = patience;
    }
  }

  public SuspectVerifier() {
    setId(ClassConfigurator.getProtocolId(VERIFY_SUSPECT2.class));
  }

  /** Keeps JGroups from starting its own task. */
  @Override
  public void start() {}

  @Override
  protected void verifySuspect(Collection<Address> suspected) {
    suspect(suspected, false);
  }

  /**
   * Starts probing. Returns at once.
   *
   * @param confirmed whether the members are known to be fenced or dead, so that an open connection earns them no extra time
   */
  synchronized void suspect(Collection<Address> suspected, boolean confirmed) {
    for (Address member : suspected) {
      if (members.contains(member) && !member.equals(local_addr)) {
        Suspicion suspicion = suspicions.computeIfAbsent(member, none -> new Suspicion(0));
        suspicion.confirmed |= confirmed;
        suspicion.patience = 0;
      }
    }
    if (next == null) {
      schedule(0);
    }
  }

  /** Starts probing members that nothing has made suspect, and convicts those that stay silent for that long. Returns at once. */
  public synchronized void watch(Predicate<Address> selected, Duration silence) {
    int patience = (int) (silence.toMillis() * PROBES / timeout);
    members.stream()
        .filter(member -> selected.test(member) && !member.equals(local_addr))
        .forEach(member -> suspicions.putIfAbsent(member, new Suspicion(patience)));
    if (next == null) {
      schedule(0);
    }
  }

  /** Convicts, once, the members that are proved dead and have no open connection. Returns at once. */
  public synchronized void convict(Predicate<Address> selected) {
    for (Address member : members) {
      if (selected.test(member) && !member.equals(local_addr) && !isConnected(member)) {
        suspect(List.of(member), true); // in case the membership drops the conviction
        Suspicion suspicion = requireNonNull(suspicions.get(member));
        if (!suspicion.dead) {
          suspicion.dead = true;
          getTransport()
              .getTimer()
              .execute(() -> up_prot.up(new Event(Event.SUSPECT, List.of(member))));
        }
      }
    }
  }

  private synchronized void schedule(long millis) {
    next = suspicions.isEmpty()
        ? null
        : getTransport().getTimer().schedule(this, millis, TimeUnit.MILLISECONDS);
  }

  /** Sends one round of probes. */
  @Override
  public void run() {
    List<Address> probed = new ArrayList<>();
    List<Address> convicted = new ArrayList<>();
    synchronized (this) {
      suspicions.forEach((member, suspicion) -> {
        int limit = !suspicion.confirmed && isConnected(member) ? PROBES_WHILE_CONNECTED : PROBES;
        if (suspicion.probes++ >= Math.max(limit, suspicion.patience)) {
          convicted.add(member);
          suspicion.probes = 1;
        }
        probed.add(member);
      });
    }
    try {
      super.verifySuspect(probed);
    } finally {
      schedule(timeout / PROBES);
    }
    if (!convicted.isEmpty()) { // last, since it waits for the next view to be acknowledged
      up_prot.up(new Event(Event.SUSPECT, convicted));
    }
  }

  private boolean isConnected(Address member) {
    return getTransport() instanceof GridTransport transport && transport.isConnectedTo(member);
  }

  @Override
  protected synchronized boolean removeSuspect(Address member) {
    return suspicions.remove(member) != null;
  }

  @Override
  public Object down(Event event) {
    if (event.getType() == Event.VIEW_CHANGE) {
      viewChanged(event.arg());
    }
    return super.down(event);
  }

  private synchronized void viewChanged(View view) {
    members = view.getMembers();
    suspicions.keySet().retainAll(members);
    if (view instanceof MergeView) { // each of its members has just answered the merge
      suspicions.replaceAll((member, outdated) -> new Suspicion(outdated.patience));
    }
  }

  @Override
  public synchronized void stop() {
    members = List.of();
    suspicions.clear();
  }
}
