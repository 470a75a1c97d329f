package io.supervised.engine.core.member;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A membership: the value that is decided for each epoch.
 *
 * @param enrolled the members, oldest first
 * @param ghosts nodes that were evicted without proof of death and may still be running, and while no member is in sync also those that
 *     may have had the data; with their addresses
 * @param hostLists see {@code HostListTracker.toRecord}
 * @param generation of a cluster with {@code DatabaseArbitration}, otherwise {@link Epoch#NONE}
 */
public record EpochRecord(
    Epoch epoch,
    Map<NodeId, Enrolled> enrolled,
    Map<NodeId, Address> ghosts,
    List<HostList> hostLists,
    Epoch generation) {

  /**
   * A member.
   *
   * @param since the epoch that admitted it, by which a node detects that it was evicted in between
   * @param inSync whether it is known to be in sync
   */
  public record Enrolled(Member member, Epoch since, boolean inSync) {

    public Enrolled inSync(boolean now) {
      return new Enrolled(member, since, inSync || now);
    }
  }

  public EpochRecord {
    enrolled = Collections.unmodifiableMap(new LinkedHashMap<>(enrolled));
    ghosts = Collections.unmodifiableMap(new TreeMap<>(ghosts));
    hostLists = List.copyOf(hostLists);
  }

  /** Members oldest first. */
  public static EpochRecord of(
      Epoch epoch, Collection<Enrolled> enrolled, Map<NodeId, Address> ghosts) {
    Map<NodeId, Enrolled> byId = new LinkedHashMap<>();
    enrolled.forEach(each -> byId.put(each.member().id(), each));
    return new EpochRecord(epoch, byId, ghosts, List.of(), Epoch.NONE);
  }

  /** Oldest first. */
  public List<Member> members() {
    return enrolled.values().stream().map(Enrolled::member).toList();
  }

  /** Oldest first. */
  public Set<NodeId> ids() {
    return enrolled.keySet();
  }

  public Optional<Member> member(NodeId id) {
    return Optional.ofNullable(enrolled.get(id)).map(Enrolled::member);
  }

  public Optional<Member> named(String name) {
    return members().stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /**
   * Whether a former member was evicted as dead or silent, and has not returned as a new incarnation. The result does not depend on what this node
   * has observed, because the record can arrive before a node's own connection attempt fails.
   *
   * @param wasLeaving whether the member had announced a graceful shutdown
   */
  public boolean hasEvicted(Member previous, boolean wasLeaving) {
    return (!wasLeaving || ghosts.containsKey(previous.id()))
        && members().stream().noneMatch(member -> member.data().equals(previous.data()));
  }

  public boolean has(NodeId id) {
    return enrolled.containsKey(id);
  }

  public boolean isInSync(NodeId id) {
    Enrolled found = enrolled.get(id);
    return found != null && found.inSync();
  }

  public @Nullable Epoch since(NodeId id) {
    Enrolled found = enrolled.get(id);
    return found == null ? null : found.since();
  }

  /** The different addresses of these members. */
  public List<Address> addresses(Collection<NodeId> of) {
    List<Address> addresses = new ArrayList<>(of.size());
    for (NodeId id : of) {
      Enrolled found = enrolled.get(id);
      if (found != null && !addresses.contains(found.member().address())) {
        addresses.add(found.member().address());
      }
    }
    return addresses;
  }

  public List<NodeId> oldest(int max) {
    return enrolled.keySet().stream().limit(max).toList();
  }

  public boolean isOnlyMember(NodeId id) {
    return enrolled.size() == 1 && has(id);
  }
}
