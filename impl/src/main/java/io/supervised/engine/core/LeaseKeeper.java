package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Effect.LeaseValid;
import io.supervised.engine.core.message.Effect.QuorumChanged;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Commit;
import io.supervised.engine.core.message.Message.Renew;
import io.supervised.engine.core.message.Message.Renewed;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.core.state.Lease;
import io.supervised.engine.core.state.Lease.Request;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests and grants leases. A member asks all voters of its epoch, and may keep segments open for a limited time after a
 * majority of them has granted the same request.
 *
 * <p>A lease that is not renewed lapses some time before it expires, which leaves time to close the segments. The node decides
 * this by itself, and a failover waits until all its leases must have expired.
 */
final class LeaseKeeper {

  private LeaseKeeper() {}

  /** Runs first for every input, so that segments without a lease begin to close before the input is handled. */
  static Step lapse(State state) {
    // Invariant S2: the children stop before the lease expires.
    if (!state.lease().inForce()
        || state.isLeasedFor(state.timing().stopEarly())) { // against running without a lease
      return Step.of(state);
    }
    return Step.of(state.with(state.lease().lapsing(state.mono())), new QuorumChanged(false))
        .then(SegmentHolder::reconcile);
  }

  /** Gives up the lease, so that stopping children do not wait for writes that cannot be acknowledged. */
  static Step surrender(State state) {
    return lapse(state.with(state.lease().surrendered()));
  }

  /**
   * Runs last for every input. A lease comes into force only if it lasts until the next renewal can arrive. Otherwise, if voters
   * reply slowly, as when many nodes start, children would start and stop with every reply.
   */
  static Step regain(State state) {
    long enough = state.timing().stopEarly() + state.timing().renewEvery();
    if (state.lease().inForce() || !state.isLeasedFor(enough)) {
      return Step.of(state);
    }
    return Step.of(state.with(state.lease().comingIntoForce()), validity(state))
        .then(now -> Step.of(now, new QuorumChanged(true)))
        .then(SegmentHolder::reconcile);
  }

  /**
   * Since when a member without a lease could have obtained one. It may have waited long for other nodes before there was an
   * epoch in which to request one. A database outage does not count: no new epoch or bootstrap would end it.
   */
  static long missingSince(State state) {
    long since = Math.max(state.lease().lapsedAt(), state.voterState().installedAt());
    if (!state.config().hosts().hasDatabase()) { // against epochs during an outage
      return since;
    }
    return DatabaseArbitration.holdsClaim(state)
        ? Math.max(since, state.claim().heldSince())
        : state.mono();
  }

  static boolean isDue(State state) {
    return state.mono() - state.lease().lastRequested() >= state.timing().renewEvery();
  }

  static Step tick(State state) {
    return isDue(state) ? requestRenewal(state) : Step.of(state);
  }

  static Step requestRenewal(State state) {
    EpochRecord epoch = requireNonNull(state.epoch());
    Lease requesting = state.lease().requesting(state.now());
    if (epoch.isOnlyMember(state.id()) && state.needsNoLease()) {
      return Step.of(state.with(requesting), validity(state));
    }
    Renew renew = new Renew(
        epoch.epoch(),
        requesting.number(),
        !requesting.inForce(),
        state.routes().versionIn(epoch.epoch()),
        state.isInSync());
    List<Effect> requests = new ArrayList<>();
    if (state.needsNoLease()) {
      requests.add(validity(state));
    }
    for (NodeId voter : state.voters()) {
      requests.add(new Send(voter, renew));
    }
    return new Step(state.with(requesting), requests);
  }

  /** Handles a member's renewal request. */
  static Step onRenew(State state, NodeId from, Renew renew) {
    EpochRecord epoch = state.epoch();
    if (epoch == null) {
      return Step.of(state);
    }
    if (epoch.epoch().isAfter(renew.epoch())) {
      return Step.of(state, new Send(from, new Commit(epoch)));
    }
    if (!state.isIn(renew.epoch()) || !epoch.has(from)) {
      return Step.of(state);
    }
    // Invariant L3: a lapse counts only if this voter has its claim in the database.
    boolean lapsed = renew.lapsed()
        && DatabaseArbitration.holdsClaim(state); // against evictions during an outage
    State updated = state.with(
        state.peers().withLapsed(from, lapsed, state.mono()).withInSync(from, renew.inSync()));
    boolean newlyInSync =
        updated.peers().inSync().size() > state.peers().inSync().size();
    return grant(RegistryCatchUp.updateInSync(updated), from, renew)
        .then(now -> Leader.remind(now, from, renew.table()))
        .then(now -> newlyInSync ? Leader.assign(now) : Step.of(now));
  }

  private static Step grant(State state, NodeId member, Renew renew) {
    if (!state.isVoter(state.id()) || !state.voterState().grants(member)) {
      return Step.of(state);
    }
    Renewed renewed = new Renewed(renew.epoch(), renew.number());
    boolean claims = state.config().hosts().hasDatabase()
        && DatabaseArbitration.holdsClaim(state); // against leases on expired claims
    return Step.of(
        state.with(state.voterState().granting(member, state.mono())),
        new Send(member, claims ? new Message.RenewedWithClaim(renewed) : renewed));
  }

  static Step onRenewed(State state, NodeId voter, Renewed renewed, boolean claimed) {
    EpochRecord epoch = state.epoch();
    if (epoch == null || !state.isIn(renewed.epoch()) || !state.isVoter(voter)) {
      return Step.of(state);
    }
    Lease granted = state.lease().granted(renewed.number(), voter, claimed);
    Request request = granted.request(renewed.number());
    if (request == null || !suffices(state, epoch, request.granted())) {
      return Step.of(state.with(granted));
    }
    if (!request.claimed()
        && state.config().hosts().hasDatabase()) { // against leases without a claim
      return Step.of(state.with(granted));
    }
    long valid = state.timing().valid();
    Time until =
        request.sent().plus(valid, valid + state.timing().margin() / 2); // against slow answers
    State leased = state.with(granted.validUntil(until));
    return Step.of(leased, validity(leased));
  }

  /** Whether a majority of the voters, at enough addresses, has granted the request. */
  private static boolean suffices(State state, EpochRecord epoch, List<NodeId> granted) {
    return 2 * granted.size() > state.voters().size() // against leases from half
        && HostListTracker.blockBootstrap(
            state, epoch, granted); // against leases from too few hosts
  }

  /**
   * Handles a sole voter's acceptance of an epoch with other members. From then on it needs a lease like any member, and receives
   * a fresh one.
   */
  static Step boundBy(State before, State accepting) {
    if (!before.needsNoLease()
        || accepting.needsNoLease()) { // against voters that are no longer alone
      return Step.of(accepting);
    }
    if (!DatabaseArbitration.holdsClaim(accepting)) {
      return Step.of(accepting, validity(accepting));
    }
    long valid = accepting.timing().valid();
    Time until = accepting.now().plus(valid, valid + accepting.timing().margin() / 2);
    State bound = accepting.with(accepting.lease().validUntil(until));
    return Step.of(bound, validity(bound));
  }

  private static LeaseValid validity(State state) {
    return new LeaseValid(state.leaseEnd());
  }
}
