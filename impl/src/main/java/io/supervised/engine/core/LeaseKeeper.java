package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.Effect.LeaseValid;
import io.supervised.engine.core.Effect.QuorumChanged;
import io.supervised.engine.core.Effect.Send;
import io.supervised.engine.core.Lease.Request;
import io.supervised.engine.core.Message.Commit;
import io.supervised.engine.core.Message.Renew;
import io.supervised.engine.core.Message.Renewed;
import java.util.ArrayList;
import java.util.List;

/**
 * Leases: a member asks all witnesses of its epoch, and may have segments open while a majority of them has granted the same
 * request not too long ago.
 *
 * <p>A lease that is not renewed is out of force some time before its end, so that there is time to close them. It stays
 * the node's own decision alone: whoever wants to take over waits until no lease can be left.
 */
final class LeaseKeeper {

  private LeaseKeeper() {}

  /** The first thing at every input: what must not run any more is stopped before anything else is considered. */
  static Step lapse(State state) {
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
   * The last thing at every input. A lease comes into force only if it lasts until the next one can be there: where witnesses
   * answer slowly, as while many nodes start, children would start and stop with every answer.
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
   * Since when a member without a lease could have one again. It may have waited for others for long before there was an epoch
   * in which to ask for one. A database outage does not count: no new epoch or bootstrap would end it.
   */
  static long missingSince(State state) {
    long since = Math.max(state.lease().lapsedAt(), state.witness().installedAt());
    if (!state.setup().hosts().hasDatabase()) { // against epochs during an outage
      return since;
    }
    return DatabaseArbitration.holdsClaim(state)
        ? Math.max(since, state.claim().heldSince())
        : state.mono();
  }

  static Step tick(State state) {
    return state.mono() - state.lease().lastAsked() >= state.timing().renewEvery()
        ? ask(state)
        : Step.of(state);
  }

  static Step ask(State state) {
    EpochRecord epoch = requireNonNull(state.epoch());
    Lease asking = state.lease().asking(state.now());
    if (epoch.isOnlyMember(state.id()) && state.needsNoLease()) {
      return Step.of(state.with(asking), validity(state));
    }
    Renew renew = new Renew(
        epoch.epoch(),
        asking.number(),
        !asking.inForce(),
        state.routes().versionIn(epoch.epoch()),
        state.informed());
    List<Effect> questions = new ArrayList<>();
    if (state.needsNoLease()) {
      questions.add(validity(state));
    }
    for (NodeId witness : state.witnesses()) {
      questions.add(new Send(witness, renew));
    }
    return new Step(state.with(asking), questions);
  }

  /** A member asks this witness. */
  static Step asked(State state, NodeId from, Renew renew) {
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
    boolean lapsed = renew.lapsed()
        && DatabaseArbitration.holdsClaim(state); // against evictions during an outage
    State told = state.with(state
        .peers()
        .sayingLapsed(from, lapsed, state.mono())
        .sayingInformed(from, renew.informed()));
    boolean news = told.peers().informed().size() > state.peers().informed().size();
    return grant(RegistryCatchUp.lookUp(told), from, renew)
        .then(now -> Leader.remind(now, from, renew.table()))
        .then(now -> news ? Leader.assign(now) : Step.of(now));
  }

  private static Step grant(State state, NodeId member, Renew renew) {
    if (!state.isWitness(state.id()) || !state.witness().grants(member)) {
      return Step.of(state);
    }
    Renewed renewed = new Renewed(renew.epoch(), renew.number());
    boolean claims = state.setup().hosts().hasDatabase()
        && DatabaseArbitration.holdsClaim(state); // against leases on expired claims
    return Step.of(
        state.with(state.witness().granting(member, state.mono())),
        new Send(member, claims ? new Message.RenewedWithClaim(renewed) : renewed));
  }

  static Step renewed(State state, NodeId witness, Renewed renewed, boolean claimed) {
    EpochRecord epoch = state.epoch();
    if (epoch == null || !state.isIn(renewed.epoch()) || !state.isWitness(witness)) {
      return Step.of(state);
    }
    Lease granted = state.lease().granted(renewed.number(), witness, claimed);
    Request request = granted.request(renewed.number());
    if (request == null || !suffices(state, epoch, request.granted())) {
      return Step.of(state.with(granted));
    }
    if (!request.claimed()
        && state.setup().hosts().hasDatabase()) { // against leases without a claim
      return Step.of(state.with(granted));
    }
    long valid = state.timing().valid();
    Time until =
        request.sent().plus(valid, valid + state.timing().margin() / 2); // against slow answers
    State leased = state.with(granted.validUntil(until));
    return Step.of(leased, validity(leased));
  }

  /** A majority of the witnesses, at enough addresses. */
  private static boolean suffices(State state, EpochRecord epoch, List<NodeId> granted) {
    return 2 * granted.size() > state.witnesses().size() // against leases from half
        && HostLists.blockBootstrap(state, epoch, granted); // against leases from too few hosts
  }

  /**
   * The only witness accepts an epoch in which it is not alone: from this moment on it needs a lease as all do, and has one
   * as if it had just been granted.
   */
  static Step boundBy(State before, State accepting) {
    if (!before.needsNoLease()
        || accepting.needsNoLease()) { // against witnesses that are alone no more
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
