package io.supervised.engine.core;

import static io.supervised.engine.core.Mutant.always;
import static io.supervised.engine.core.Mutant.instead;
import static io.supervised.engine.core.Mutant.never;
import static io.supervised.engine.core.Mutant.without;
import static io.supervised.engine.core.Plan.Family.AVAILABLE;
import static io.supervised.engine.core.Plan.Family.CASCADE;
import static io.supervised.engine.core.Plan.Family.FOUNDING;
import static io.supervised.engine.core.Plan.Family.JOINERS;
import static io.supervised.engine.core.Plan.Family.PODS;
import static io.supervised.engine.core.Plan.Family.REFOUNDING;
import static io.supervised.engine.core.Plan.Family.STORED;

import java.util.List;

/** The rules for bootstrap, admission and merge, each broken once. */
final class BootstrapMutants {

  private BootstrapMutants() {}

  static final List<Mutant> ALL = List.of(
      // ---- the first epoch
      without("bootstraps without a quorum", "S2 S4 L1"),
      without("clusters beside old leases", "S2 S4").foundBy(FOUNDING),
      without("bootstraps beside an undiscovered cluster", "S2 S4").foundBy(PODS),
      without("stale vacancies", "S2 S4").foundBy(FOUNDING),
      without("rounds of a previous cluster", "S4"),
      without("losing the data of unreachable nodes", "S1 S3").foundBy(REFOUNDING),
      always("survivors that never caught up", "S1 S3").foundBy(CASCADE),
      instead("too few survivors", "$1 > 0", "S1 S3").withoutLastWriters().foundBy(CASCADE),
      never("ghosts with a new incarnation", "S1 S3").withoutLastWriters().foundBy(CASCADE),
      never("stale copies after a death", "S3").foundBy(Plan.Family.REGISTRY),
      always("losing the data on another disk", "S3 S4").foundBy(STORED),
      without("reusing stored rounds", "S3 S4").foundBy(STORED),
      without("bootstrapping without earlier data", "S1 S3").foundBy(CASCADE),
      instead("voters younger than the ballot", "0", "S4")
          .and(never("ballots on stale observations", "S4"))
          .foundBy(FOUNDING),

      // ---- admission and merge
      without("being refused for its own name", "AWAY"),
      never("founders in a previous cluster", "S2 S4").withoutLastWriters().foundBy(FOUNDING),
      without("merging with a dead leader", "L1").foundBy(AVAILABLE),
      without("epochs that admit no node", "L1")
          .and(always("forgotten silence", "L1"))
          .and(without("aborted evictions", "L1"))
          .foundBy(JOINERS),
      never("partitions that never merge", "L1").foundBy(AVAILABLE),
      instead("hidden lapses", "$1", "L1").foundBy(FOUNDING),
      instead("futile ballots", "$1.of($2)", "L1").foundBy(FOUNDING));
}
