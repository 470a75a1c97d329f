package io.supervised.job.core;

/**
 * The limits of a queue in the release of one worker, or an operator's changes to those. A change has 0 for a limit that it
 * leaves as it is.
 *
 * @param starts the most within any period; 0 without a rate
 */
public record Limits(int concurrency, int perNode, int perKey, int starts, long period) {

  public static final int NONE = Integer.MAX_VALUE;

  /** In a change, withdraws the earlier change of that limit. */
  public static final int DECLARED = -1;

  public static final Limits UNCHANGED = new Limits(0, 0, 0, 0, 0);

  private static final int USUAL_PER_NODE = 10;
  private static final int MOST_IMPLIED_PER_NODE = 200;

  public static int impliedPerNode(int concurrency) {
    return concurrency == NONE ? USUAL_PER_NODE : Math.min(concurrency, MOST_IMPLIED_PER_NODE);
  }

  /** A change with {@link #NONE} starts and no period turns the rate off. */
  Limits with(Limits change) {
    return new Limits(
        changed(concurrency, change.concurrency),
        changed(perNode, change.perNode),
        changed(perKey, change.perKey),
        changed(starts, change.starts),
        change.starts == 0 ? period : change.period);
  }

  private static int changed(int before, int change) {
    return change == 0 ? before : Math.max(0, change);
  }

  /** Those that hold for a worker which declares these. */
  Limits inEffect(Limits change, boolean perNodeImplied) {
    Limits all = with(change);
    return new Limits(
        all.concurrency,
        perNodeImplied && change.perNode == 0 ? impliedPerNode(all.concurrency) : all.perNode,
        all.perKey,
        all.period == 0 ? 0 : all.starts,
        all.period);
  }

  void writeTo(Fields.Writer out) {
    var _ =
        out.number(concurrency).number(perNode).number(perKey).number(starts).number(period);
  }

  static Limits read(Fields.Reader in) {
    return new Limits(in.integer(), in.integer(), in.integer(), in.integer(), in.number());
  }
}
