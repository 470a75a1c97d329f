package io.supervised.engine.core.state;

/**
 * The intervals of the protocol in milliseconds, all derived from the length of a lease.
 *
 * <p>A holder measures a lease from its request, and a voter from the grant, which is later; both allow for clock drift. A lease
 * therefore expires for its holder at least one margin before it expires for its voters.
 *
 * @param lease length of a lease
 * @param margin between the expiry of a lease for its holder and for its voters
 * @param driftPermille by how much the rates of two clocks may differ, in thousandths
 */
public record Timing(long lease, long margin, int driftPermille) {

  private static final int DRIFT_PERMILLE = 10;
  private static final int SHARE_OF_MARGIN = 30;

  /** The times for leases of the given length, with a drift of 1 % and a margin of a thirtieth. */
  public static Timing of(long leaseMillis) {
    return new Timing(leaseMillis, leaseMillis / SHARE_OF_MARGIN, DRIFT_PERMILLE);
  }

  /** The validity of a lease at its holder, measured from the request. */
  public long valid() {
    return lease - drift(lease) - margin; // against holders with slow clocks
  }

  /** How long before the end of its lease a holder begins to close its segments, to be done in time. */
  public long stopEarly() {
    return lease / 5;
  }

  /** The validity of a lease at a voter, measured from the grant. */
  public long granted() {
    return lease + drift(lease) + margin; // against voters with fast clocks
  }

  /** Extends a duration measured on another node by the clock drift. */
  public long stretched(long millis) {
    return millis + drift(millis);
  }

  public long renewEvery() {
    return lease / 6;
  }

  /** The time without contact after which a member counts as silent. */
  public long silentAfter() {
    return lease + renewEvery();
  }

  /** How long a link may be silent before it is reported, and how long that report must last. */
  public long linkSilentAfter() {
    return lease / 2;
  }

  /** How long nodes must have run without signs of overload before a silent link between them counts as broken. */
  public long steadyFor() {
    return 2 * lease;
  }

  /** How long to wait for an answer before asking again. */
  public long retry() {
    return lease / 12;
  }

  /** The delay between successive voters that begin a ballot for the same reason. */
  public long stagger() {
    return lease / 6;
  }

  /** The minimum age at which a node asks for admission. */
  public long settling() {
    return lease / 6;
  }

  /** How long an observed vacancy is valid for a bootstrap; less than any node needs to be admitted. */
  public long vacantFor() {
    return settling() - drift(2 * settling()) - 1;
  }

  /** How long a proposal that this node has accepted may stay undecided; short, because it grants no lease meanwhile. */
  public long acceptTimeout() {
    return lease / 4;
  }

  /** How long a member lacks a lease before it looks for nodes with which to bootstrap again. */
  public long adriftAfter() {
    return 5 * lease;
  }

  private long drift(long millis) {
    return millis * driftPermille / 1000;
  }
}
