package io.supervised.engine.core;

import static io.supervised.engine.core.Mutant.always;
import static io.supervised.engine.core.Mutant.instead;
import static io.supervised.engine.core.Mutant.never;
import static io.supervised.engine.core.Mutant.without;
import static io.supervised.engine.core.Plan.Family.FOUNDING;
import static io.supervised.engine.core.Plan.Family.JOINERS;
import static io.supervised.engine.core.Plan.Family.LINKS;
import static io.supervised.engine.core.Plan.Family.REGISTRY;
import static io.supervised.engine.core.Plan.Family.STRAGGLERS;
import static io.supervised.engine.core.Plan.Family.SWAYED_SURVIVOR;
import static io.supervised.engine.core.Plan.Family.TIES;
import static io.supervised.engine.core.Plan.Family.UNLISTED_LINKS;

import java.util.List;

/** The rules for membership, leadership and leases, each broken once. */
final class MembershipMutants {

  private MembershipMutants() {}

  static final List<Mutant> ALL = List.of(
      // ---- leases
      instead("slow answers", "state.now().plus($2, $3)", "S2 S4"),
      always("running without a lease", "S2 S4"),
      instead("holders with slow clocks", "$1 + 5 * $2", "S2 S4"),
      instead("voters with fast clocks", "($1) / 2", "S2 S4"),
      without("leases that outlive a suspended machine", "S2 S4"),
      instead("leases from half", "$1 >= $2", "S2 S4"),
      without("leases from too few hosts", "S2 S4"),
      without("lone voters of many hosts", "S2 S4"),
      without("leases beside the next epoch", "S2 S4").foundBy(STRAGGLERS),
      without("leases for suspects", "S2 S4"),
      always("voters that are no longer alone", "S2 S4").foundBy(JOINERS),

      // ---- the agreement on the next epoch
      instead("two records on one base", "$1.filter(accepted -> false)", "S2 S4"),
      instead("outdated proposals", "$1.min($2)", "S2 S4"),
      always("broken promises", "S2 S4"),
      always("records that are not decided", "S2 S4"),
      instead("rounds used twice", "0", "S2 S4 L1"),
      instead("decisions of a minority", "$1 > 1", "S2 S4"),
      without("decisions without silent voters", "S2 S4"),
      without("decisions of both halves", "S2 S4").foundBy(TIES),
      instead("forgotten votes", "$1.promising(request.ballot())", "S2 S4").foundBy(TIES),
      without("survivors without a lease", "S2 S4"),
      without("survivors bound to another", "S2 S4").foundBy(SWAYED_SURVIVOR),
      never("voters missing without proof", "S2 S4 L1").foundBy(SWAYED_SURVIVOR),

      // ---- evictions
      without("suspects with a lease", "S2 S4"),
      instead("suspects with a lease from others", "$1 >= 2", "S2 S4"),
      always("silence taken for death", "S2 S4"),
      without("members that were evicted in between", "S2 S4").foundBy(FOUNDING),
      without("overlapping incarnations", "S2 S4").withoutLastWriters(),
      never("growth without a quorum", "S2 S4").foundBy(FOUNDING),
      never("stale refusals", "S2 S4").foundBy(FOUNDING),
      without("ghosts that are back", "L1").withoutLastWriters().foundBy(REGISTRY),
      // ---- broken links
      always("broken links", "L4").foundBy(UNLISTED_LINKS),
      always("broken grid links", "L4").foundBy(LINKS),
      without("returns over broken links", "L4").foundBy(UNLISTED_LINKS),
      instead("evictions of the wrong end", "0", "L4").foundBy(LINKS),
      always("evictions by the faulty voter", "L4").foundBy(LINKS),
      instead("evictions for pauses", "suspected(state)", "L4").foundBy(LINKS));
}
