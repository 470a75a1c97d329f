package io.supervised.engine.cluster.jgroups;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCPPING;
import org.jgroups.util.Responses;
import org.jspecify.annotations.Nullable;

/**
 * Asks who is in the data grid, as JGroups does, and stops once nobody new answers. Nodes that start together must all have
 * heard of each other, or they begin several grids and take long to become one; on a busy machine that takes its time. Public for JGroups,
 * which makes it.
 *
 * <p>Can be removed once TCPPING ends a discovery after a quiet period, and suspects a member whose port a joiner has taken.
 */
public final class GridDiscovery extends TCPPING {

  private static final long QUIET_MILLIS = 700;

  public GridDiscovery() {
    setId(ClassConfigurator.getProtocolId(TCPPING.class)); // by this others know its messages
  }

  @Override
  public void addResponse(Responses answers) {
    super.addResponse(answers);
    Quiet quiet = new Quiet(answers);
    answers.callback(answer -> quiet.heard(answer.getAddress()));
  }

  /** A member whose port another process has taken is dead, and the join of that process would wait for it. */
  @Override
  public void discoveryRequestReceived(
      @Nullable Address sender, @Nullable String name, @Nullable PhysicalAddress port) {
    super.discoveryRequestReceived(sender, name, port);
    if (sender != null && port != null) {
      stack
          .<GridMembership>findProtocol(GridMembership.class)
          .probe(member -> !member.equals(sender)
              && port.equals(down(new Event(Event.GET_PHYSICAL_ADDRESS, member))));
    }
  }

  /** Ends the wait for answers. Its methods run under the lock of these. */
  private final class Quiet {

    private final Responses answers;
    private final Set<Address> known = new HashSet<>();
    private @Nullable Future<?> end;

    Quiet(Responses answers) {
      this.answers = answers;
    }

    void heard(Address member) {
      if (known.add(member)) {
        if (end != null) {
          end.cancel(false);
        }
        end = timer.schedule(answers::done, QUIET_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }
}
