package io.supervised.engine.cluster.jgroups;

import io.supervised.engine.core.replica.RejoinRule.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.protocols.pbcast.GMS.DefaultMembershipPolicy;

/**
 * Orders the members of a merged view, the first of which becomes the coordinator. That node must hold the children's data, because
 * Infinispan resolves conflicts on the coordinator. A node that is still starting cannot do so, and would keep the data of one partition
 * unchanged. It should also be in the partition that has continued, because only that can let the others join empty.
 *
 * <p>Can be removed once Infinispan resolves conflicts even if the cache is not running on the merge coordinator.
 */
public final class MergeCoordinatorPolicy extends DefaultMembershipPolicy {

  private final Supplier<UUID> self;
  private final Supplier<Set<UUID>> holders;
  private final Supplier<Verdict> verdicts;

  /**
   * Creates the policy.
   *
   * @param self this node
   * @param holders the nodes that hold the data, as far as this node knows; empty while this node has none itself
   * @param verdicts says whether the other partitions have continued without this node
   */
  public MergeCoordinatorPolicy(
      Supplier<UUID> self, Supplier<Set<UUID>> holders, Supplier<Verdict> verdicts) {
    this.self = self;
    this.holders = holders;
    this.verdicts = verdicts;
  }

  @Override
  public List<Address> getNewMembership(Collection<Collection<Address>> partitions) {
    Set<UUID> known = new HashSet<>(holders.get());
    Verdict verdict = verdicts.get();
    boolean prefersOthers = known.isEmpty() || verdict.isBehind();
    if (verdict.isBehind()) {
      known.addAll(verdict.acquainted());
    }
    return partitions.stream()
        .sorted(Comparator.<Collection<Address>, Boolean>comparing(
                partition -> prefersOthers && ids(partition).contains(self.get()))
            .thenComparing(Collection::size, Comparator.reverseOrder()))
        .flatMap(Collection::stream)
        .distinct()
        .sorted(Comparator.comparing(member -> !known.contains(ForkedFrameChannel.uuid(member))))
        .collect(Collectors.toCollection(ArrayList::new)); // JGroups removes silent members
  }

  private static List<UUID> ids(Collection<Address> partition) {
    return partition.stream().map(ForkedFrameChannel::uuid).toList();
  }
}
