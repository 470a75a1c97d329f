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

/** How a cluster begins, takes others in, and becomes one again: each rule broken once. */
final class FoundingMutants {

  private FoundingMutants() {}

  static final List<Mutant> ALL = List.of(
      // ---- the first epoch
      without("clusters of anybody", "S2 S4 L1"),
      without("clusters beside old leases", "S2 S4").foundBy(FOUNDING),
      without("clusters that nobody has heard of", "S2 S4").foundBy(PODS),
      without("stale vacancies", "S2 S4").foundBy(FOUNDING),
      without("rounds of a former cluster", "S4"),
      without("forgetting what the silent know", "S1 S3").foundBy(REFOUNDING),
      always("survivors that never caught up", "S1 S3").foundBy(CASCADE),
      instead("too few survivors", "$1 > 0", "S1 S3").foundBy(CASCADE),
      never("ghosts that live on", "S1 S3").foundBy(CASCADE),
      always("forgetting what is on another disk", "S3 S4").foundBy(STORED),
      without("rounds that a disk tells of", "S3 S4").foundBy(STORED),
      without("beginning with nothing", "S1 S3").foundBy(CASCADE),
      instead("voters younger than the ballot", "0", "S4")
          .and(never("ballots on old news", "S4"))
          .foundBy(FOUNDING),

      // ---- coming in, and coming together
      without("being refused for its own name", "AWAY"),
      never("founders in a former cluster", "S2 S4").foundBy(FOUNDING),
      without("going over to the dead", "L1").foundBy(AVAILABLE),
      without("epochs for nobody", "L1")
          .and(always("forgotten silence", "L1"))
          .and(without("aborted evictions", "L1"))
          .foundBy(JOINERS),
      never("parts that never meet", "L1").foundBy(AVAILABLE),
      instead("hidden lapses", "$1", "L1").foundBy(FOUNDING),
      instead("ballots in vain", "$1.of($2)", "L1").foundBy(FOUNDING));
}
