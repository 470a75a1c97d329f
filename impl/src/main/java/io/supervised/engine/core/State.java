package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.CopyLabels;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.core.state.AcceptingMembers;
import io.supervised.engine.core.state.Assignment;
import io.supervised.engine.core.state.GenerationClaim;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.core.state.Lease;
import io.supervised.engine.core.state.LinkReports;
import io.supervised.engine.core.state.NodeTableView;
import io.supervised.engine.core.state.PeerObservations;
import io.supervised.engine.core.state.ProposerState;
import io.supervised.engine.core.state.ProtocolConfig;
import io.supervised.engine.core.state.SegmentRoutes;
import io.supervised.engine.core.state.Timing;
import io.supervised.engine.core.state.VoterState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The complete protocol state of a node. Immutable once published: every change makes a copy. */
public final class State implements Cloneable {

  /** The lifecycle phase of an incarnation. */
  public enum MemberStatus {
    /** It looks for a cluster. */
    FRESH,
    MEMBER,
    /** It was evicted or has resigned, and stops all children before it begins a new incarnation. */
    RESIGNING,
    /** It has left, and ignores all input. */
    GONE
  }

  private ProtocolConfig config;
  private Member self;
  private final long startedAt;
  private MemberStatus status = MemberStatus.FRESH;
  private Time now;
  private PeerObservations peers = PeerObservations.NONE;
  private AcceptingMembers acceptingMembers = AcceptingMembers.NONE;
  private boolean draining;
  private @Nullable EpochRecord epoch;
  private List<Member> announced = List.of();
  private ProposerState proposer = ProposerState.NONE;
  private VoterState voterState;
  private Lease lease;
  private HeldSegments heldSegments = HeldSegments.NONE;
  private Placement placement = Placement.UNKNOWN;
  private GridView grid = GridView.NONE;
  private Epoch verifiedUpTo = Epoch.NONE;
  private boolean inSync;
  private List<Member> previousMembers = List.of();
  private boolean mayLackWrites;
  private boolean acceptsLoss;
  private boolean hasEarlierData;
  private boolean served;
  private long storedRound;
  private Assignment assignment = Assignment.NONE;
  private SegmentRoutes routes = SegmentRoutes.NONE;
  private List<NodeId> voters = List.of();
  private GenerationClaim claim = GenerationClaim.NONE;
  private NodeTableView nodeTable = NodeTableView.NONE;
  private LinkReports links = LinkReports.NONE;
  private boolean watchesLinks;

  /** Creates the state of a node that knows no other node yet. */
  public State(ProtocolConfig config, Member self, Time now) {
    this.config = config;
    this.self = self;
    this.startedAt = now.mono();
    this.now = now;
    this.voterState = VoterState.of(Epoch.NONE, startedAt);
    this.lease = Lease.none(false, startedAt);
  }

  /** The maximum number of concurrent moves, by this node's own configuration. */
  public int maxConcurrentMoves() {
    return config.limits().maxConcurrent();
  }

  public ProtocolConfig config() {
    return config;
  }

  public Member self() {
    return self;
  }

  public NodeId id() {
    return self.id();
  }

  Timing timing() {
    return config.timing();
  }

  public MemberStatus status() {
    return status;
  }

  Time now() {
    return now;
  }

  /** The time of the last input, by the monotonic clock. */
  long mono() {
    return now.mono();
  }

  long age() {
    return now.mono() - startedAt;
  }

  public PeerObservations peers() {
    return peers;
  }

  AcceptingMembers acceptingMembers() {
    return acceptingMembers;
  }

  /** Whether this node was asked to drain. */
  public boolean draining() {
    return draining;
  }

  /** Whether a member is draining. */
  public boolean isDraining(NodeId member) {
    long earliest = mono() - timing().lease(); // against stale drains
    return member.equals(id()) ? draining : acceptingMembers.isDrained(member, earliest);
  }

  /** Whether a member is to give up its children, and to receive none. */
  public boolean isLeavingOrDraining(NodeId member) {
    return isLeaving(member) || isDraining(member);
  }

  /** Whether a member is releasing all segments in order to leave. */
  public boolean isLeaving(NodeId member) {
    return peers.isLeaving(member) || (member.equals(id()) && heldSegments.leaving());
  }

  /** The present epoch, or null before the first. */
  public @Nullable EpochRecord epoch() {
    return epoch;
  }

  /** The round in which this node became a member, unless another member is older. */
  public OptionalLong foundingRound() {
    EpochRecord present = epoch();
    Epoch since = present == null ? null : present.since(id());
    return present != null
            && since != null
            && present.enrolled().values().stream()
                .allMatch(each -> each.since().compareTo(since) >= 0)
        ? OptionalLong.of(since.round())
        : OptionalLong.empty();
  }

  /** The members that grant leases and vote on the next epoch. */
  List<NodeId> voters() {
    return voters;
  }

  public boolean isVoter(NodeId id) {
    return voters.contains(id);
  }

  GenerationClaim claim() {
    return claim;
  }

  NodeTableView nodeTable() {
    return nodeTable;
  }

  LinkReports links() {
    return links;
  }

  /** Whether all members report their links. */
  boolean watchesLinks() {
    return watchesLinks;
  }

  /** Whether members can be at addresses that this node does not know. */
  boolean isElastic() {
    return config.hosts().hasDatabase() || HostListTracker.isElastic(self);
  }

  /** The number of the present epoch. */
  public Epoch base() {
    return voterState.acceptor().base();
  }

  /** The members, oldest first; empty before the first epoch. */
  public List<Member> members() {
    return epoch == null ? List.of() : announced;
  }

  /** The members except this node, oldest first. */
  public List<NodeId> others() {
    return members().stream()
        .map(Member::id)
        .filter(member -> !member.equals(id()))
        .toList();
  }

  /** The members that were last announced as up; retained across incarnations. */
  List<Member> announced() {
    return announced;
  }

  public Optional<Member> member(NodeId id) {
    return epoch == null ? Optional.empty() : epoch.member(id);
  }

  public Optional<Member> memberNamed(String name) {
    return epoch == null ? Optional.empty() : epoch.named(name);
  }

  boolean isIn(Epoch number) {
    return epoch != null && epoch.epoch().equals(number);
  }

  /** Whether this node is the one that assigns segments. */
  public boolean leads() {
    return epoch != null && epoch.epoch().leader().equals(id());
  }

  /** This node's state as a proposer. */
  ProposerState proposer() {
    return proposer;
  }

  /** This node's state as a voter. */
  VoterState voterState() {
    return voterState;
  }

  /** This node's lease. */
  Lease lease() {
    return lease;
  }

  /**
   * Whether the lease is valid for the given further milliseconds. The sole voter of an epoch needs no renewal, because no next
   * epoch can exist until it has accepted one.
   */
  public boolean isLeasedFor(long millis) {
    if (epoch == null) {
      return false;
    }
    return now.plus(millis, millis).isBefore(leaseEnd());
  }

  Time leaseEnd() {
    if (!needsNoLease()) {
      return lease.until();
    }
    return Time.later(
        lease.until(), DatabaseArbitration.claimEnd(this)); // against lone members without a claim
  }

  /** Whether segments may stay open for the given further milliseconds, even if the lease is not renewed. */
  public boolean mayRunFor(long millis) {
    return lease.inForce() && isLeasedFor(timing().stopEarly() + millis);
  }

  /** For how many milliseconds a call may continue once the lease has lapsed: half of the time for closing, if that much is left. */
  public long graceAfterLapse() {
    long half = timing().stopEarly() / 2;
    return isLeasedFor(half) ? half : 0;
  }

  boolean needsNoLease() {
    return config.available()
        || (epoch != null
            && epoch.isOnlyMember(id())
            && HostListTracker.blockBootstrap(
                this, epoch, epoch.ids()) // against lone voters of many hosts
            && !voterState.hasAccepted());
  }

  /** Whether this node has quorum, so that its view is current and its segments may be open. */
  public boolean hasQuorum() {
    return lease.inForce();
  }

  /** Whether this node had quorum and currently lacks it. */
  public boolean hasLostQuorum() {
    return lease.lost();
  }

  /** The segments this node holds. */
  public HeldSegments heldSegments() {
    return heldSegments;
  }

  /** Whether this node was asked to leave and has nothing left to stop. */
  public boolean hasNothingLeftToStop() {
    return heldSegments.leaving() && heldSegments.runsNothing();
  }

  /** The consistent hash as this node sees it. */
  public Placement placement() {
    return placement;
  }

  /**
   * The node that should hold each segment, as this node sees it. Excludes leaving and draining members, and omits the segments
   * that no other member may hold.
   */
  public Map<Integer, NodeId> destinations() {
    return SegmentDestinations.of(this, members()).wanted();
  }

  /** Whether another node takes a segment once this one drains. */
  public boolean hasDrainDestination() {
    return !draining(true).destinations().isEmpty();
  }

  /** The same as if the member were not there. */
  public Map<Integer, NodeId> destinationsWithout(NodeId member) {
    List<Member> others =
        members().stream().filter(each -> !each.id().equals(member)).toList();
    return SegmentDestinations.of(this, others).wanted();
  }

  /** Whether this node was asked to drain, and holds no segment that another member may hold. */
  public boolean isDrained() {
    return draining && SegmentDestinations.areReached(this);
  }

  /** The data grid as this node sees it. */
  public GridView grid() {
    return grid;
  }

  /** Whether this node is in sync: see {@link RegistryCatchUp}. */
  public boolean isInSync() {
    return inSync;
  }

  /** Whether this node is in sync as soon as its part of the registry has been compared with those of the other members. */
  public boolean awaitsVerification() {
    return !inSync
        && status == MemberStatus.MEMBER
        && epoch != null
        && RegistryCatchUp.reachesAllData(this, epoch);
  }

  /** Whether that comparison has succeeded in the present epoch. */
  boolean hasVerifiedCopy() {
    return !base().isAfter(verifiedUpTo);
  }

  /** Whether this node counts as in sync only because the nodes that may have continued without it are gone. */
  public boolean mayLackWrites() {
    return mayLackWrites;
  }

  /** The addresses of the former members that the members wait for, because none of the members is in sync. */
  public List<Address> awaitedGhosts() {
    return inSync || epoch == null ? List.of() : RegistryCatchUp.awaitedGhosts(this, epoch);
  }

  /** Whether an operator has given up the changes of those nodes. */
  boolean acceptsLoss() {
    return acceptsLoss;
  }

  State acceptingLoss() {
    return copy(copy -> copy.acceptsLoss = true);
  }

  /** The other members that are not proved dead. */
  public Set<UUID> gridAddressesOfLivePeers() {
    return members().stream()
        .filter(member -> !member.id().equals(id()) && !peers.isDead(member.id()))
        .map(Member::data)
        .collect(Collectors.toSet());
  }

  /**
   * Whether a previous incarnation of this node had acknowledged data. Its part of the data grid still holds that data, so a new
   * cluster must not start empty.
   */
  boolean hasEarlierData() {
    return hasEarlierData;
  }

  /** The leader's table; unused on every other node. */
  Assignment assignment() {
    return assignment;
  }

  /** The holder of each segment according to the last table from the leader. */
  public SegmentRoutes routes() {
    return routes;
  }

  private State copy(Consumer<State> change) {
    State copy = copy();
    change.accept(copy);
    return copy;
  }

  private State copy() {
    try {
      return (State) clone();
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
  }

  /** This state at the given time, by which leases may have expired. */
  public State at(Time time) {
    return copy(copy -> copy.now = time);
  }

  State in(MemberStatus next) {
    return copy(copy -> copy.status = next);
  }

  State with(ClusterHosts changed) {
    return copy(copy -> copy.config = config.with(changed));
  }

  State with(GenerationClaim changed) {
    return copy(copy -> copy.claim = changed);
  }

  State with(NodeTableView changed) {
    return copy(copy -> copy.nodeTable = changed);
  }

  State with(LinkReports changed) {
    return copy(copy -> copy.links = changed);
  }

  State with(PeerObservations changed) {
    return copy(copy -> copy.peers = changed);
  }

  State with(AcceptingMembers changed) {
    return copy(copy -> copy.acceptingMembers = changed);
  }

  State draining(boolean wanted) {
    return copy(copy -> copy.draining = wanted);
  }

  State with(ProposerState changed) {
    return copy(copy -> copy.proposer = changed);
  }

  State with(VoterState changed) {
    return copy(copy -> copy.voterState = changed);
  }

  State with(Lease changed) {
    return copy(copy -> copy.lease = changed);
  }

  State with(HeldSegments changed) {
    return copy(copy -> copy.heldSegments = changed);
  }

  State with(Placement changed) {
    return copy(copy -> copy.placement = changed);
  }

  State with(GridView changed) {
    return copy(copy -> copy.grid = changed);
  }

  /** This incarnation has opened a segment that it shares with the cluster. */
  State serving() {
    return served ? this : copy(copy -> copy.served = true);
  }

  State withCopyVerifiedUpTo(Epoch last) {
    return copy(copy -> copy.verifiedUpTo = last);
  }

  State markInSync() {
    return copy(copy -> {
      copy.inSync = true;
      copy.mayLackWrites = RegistryCatchUp.hasOutlivedWriters(this, previousMembers);
    });
  }

  State with(Assignment changed) {
    return copy(copy -> copy.assignment = changed);
  }

  State with(SegmentRoutes changed) {
    return copy(copy -> copy.routes = changed);
  }

  /** Installs a new epoch: resets the voter state and keeps the held segments. */
  State installing(EpochRecord next) {
    State copy = copy();
    copy.status = MemberStatus.MEMBER;
    copy.epoch = next;
    copy.voters = HostListTracker.voters(next, config.hosts());
    copy.claim = claim.generation().equals(next.generation())
        ? claim
        : GenerationClaim.of(next.generation());
    copy.announced = next.members();
    copy.watchesLinks = FormatLevels.of(next) >= LinkWatcher.LEVEL;
    copy.peers =
        peers.inNewEpoch(next, member -> MembershipWatcher.lastSeenInNextEpoch(this, member));
    copy.acceptingMembers = acceptingMembers.inNewEpoch(next, mono());
    copy.proposer = proposer
        .withdrawing(proposer.backoffUntil())
        .withHighestRound(next.epoch().round());
    copy.voterState = VoterState.of(next.epoch(), mono());
    copy.lease = lease.inNewEpoch();
    copy.heldSegments = heldSegments.inNewEpoch();
    copy.assignment = Assignment.NONE;
    return copy;
  }

  /**
   * Marks a new node that has stored data from a previous run of the cluster. A bootstrap with this node must take that data into
   * account, and must not reuse an earlier round, regardless of the clocks.
   *
   * @param stored the last round that this node knows; a running cluster admits it in any later one
   * @param margin the number of further rounds that a new cluster skips
   */
  public State withStoredRound(long stored, long margin) {
    long round = stored + margin;
    Epoch next = new Epoch(round + 1, NodeId.LOWEST);
    return copy(copy -> {
      copy.hasEarlierData = true;
      copy.storedRound = stored;
      copy.proposer = proposer.withHighestRound(round);
      copy.voterState =
          voterState.promising(next, false, Set.of()); // against reusing stored rounds
    });
  }

  /**
   * Marks a new node that has found entries in a directory store.
   *
   * @param shared whether all nodes write their journals to that directory
   */
  public State withJournals(boolean shared) {
    Set<String> labels = new HashSet<>(self.labels());
    labels.add(shared ? CopyLabels.ALL_JOURNALS : CopyLabels.OWN_JOURNALS);
    return copy(copy -> copy.self = self.withLabels(labels));
  }

  /** Whether only the margin of {@link #withStoredRound}, and no vote, stands against an epoch. */
  boolean isWithinMargin(Epoch next) {
    return voterState.acceptor().promised().leader().equals(NodeId.LOWEST)
        && next.round() > storedRound;
  }

  /**
   * The state of the next incarnation. It retains the contacts, the candidates, the highest round, and whether the node has
   * acknowledged data.
   */
  State nextIncarnation() {
    Member former = LastWriters.ending(this)
        .map(membership -> self.withLabels(membership.announce(self.labels())))
        .orElse(self);
    State fresh = new State(config, SurvivorQuorum.nextIncarnation(former, served), now);
    fresh.peers =
        PeerObservations.NONE.withContactsAndCandidates(peers.contacts(), peers.candidates());
    fresh.proposer = ProposerState.NONE.withHighestRound(proposer.highestRound());
    fresh.heldSegments = heldSegments.leaving() ? HeldSegments.NONE.asLeaving() : HeldSegments.NONE;
    fresh.lease = Lease.none(lease.inForce() || lease.lost(), mono());
    fresh.placement = placement;
    fresh.grid = grid;
    fresh.links = LinkReports.NONE.inGrid(links.grid());
    fresh.announced = announced;
    fresh.draining = draining;
    fresh.previousMembers = inSync ? announced : previousMembers;
    fresh.hasEarlierData = inSync || hasEarlierData;
    return fresh;
  }
}
