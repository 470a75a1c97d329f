package io.supervised.engine.cluster.jgroups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.protocols.pbcast.GMS.DefaultMembershipPolicy;

/**
 * Which node leads the data grid when parts of it have met: the first one here. It must have the children's data, for Infinispan lets the
 * leader compare what the parts know. One that is just starting can't, and would keep the data of one part as they are.
 *
 * <p>Can be removed once Infinispan resolves conflicts even if the cache is not running on the merge coordinator.
 */
public final class MergeOrder extends DefaultMembershipPolicy {

  private final Supplier<UUID> self;
  private final Supplier<Set<UUID>> holders;

  /**
   * An order.
   *
   * @param self this node
   * @param holders who has the data, as far as this node knows: nobody while it has none itself
   */
  public MergeOrder(Supplier<UUID> self, Supplier<Set<UUID>> holders) {
    this.self = self;
    this.holders = holders;
  }

  @Override
  public List<Address> getNewMembership(Collection<Collection<Address>> parts) {
    Set<UUID> known = holders.get();
    return parts.stream()
        .sorted(Comparator.<Collection<Address>, Boolean>comparing(
                part -> known.isEmpty() && ids(part).contains(self.get()))
            .thenComparing(Collection::size, Comparator.reverseOrder()))
        .flatMap(Collection::stream)
        .distinct()
        .sorted(Comparator.comparing(member -> !known.contains(ForkedFrames.uuid(member))))
        .collect(
            Collectors.toCollection(ArrayList::new)); // JGroups takes out whom it has not heard
  }

  private static List<UUID> ids(Collection<Address> part) {
    return part.stream().map(ForkedFrames::uuid).toList();
  }
}
