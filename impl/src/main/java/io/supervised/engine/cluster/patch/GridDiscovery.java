package io.supervised.engine.cluster.patch;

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
 * TCPPING discovery that ends once no new node responds. Nodes that start together must all discover each other, which can be slow on a
 * busy machine; otherwise they form several grids that take long to merge. Public for JGroups, which creates it.
 *
 * <p>Can be removed once TCPPING ends a discovery after a quiet period, and suspects a member whose port a joiner has taken.
 */
public final class GridDiscovery extends TCPPING {

  private static final long QUIET_MILLIS = 700;

  public GridDiscovery() {
    setId(ClassConfigurator.getProtocolId(TCPPING.class)); // identifies its messages to other nodes
  }

  @Override
  public void addResponse(Responses answers) {
    super.addResponse(answers);
    QuietPeriod quiet = new QuietPeriod(answers);
    answers.callback(answer -> quiet.onResponse(answer.getAddress()));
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

  /** Ends the wait for responses after a quiet period. Its methods run under the lock of the responses. */
  private final class QuietPeriod {

    private final Responses answers;
    private final Set<Address> known = new HashSet<>();
    private @Nullable Future<?> end;

    QuietPeriod(Responses answers) {
      this.answers = answers;
    }

    void onResponse(Address member) {
      if (known.add(member)) {
        if (end != null) {
          end.cancel(false);
        }
        end = timer.schedule(answers::done, QUIET_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }
}
