package io.supervised.engine.core;

import static io.supervised.engine.core.Mutant.always;
import static io.supervised.engine.core.Mutant.instead;
import static io.supervised.engine.core.Mutant.never;
import static io.supervised.engine.core.Mutant.without;
import static io.supervised.engine.core.Plan.Family.DRAINS;
import static io.supervised.engine.core.Plan.Family.MOVES;
import static io.supervised.engine.core.Plan.Family.REGISTRY;
import static io.supervised.engine.core.Plan.Family.RETURNS;

import java.util.List;

/** The rules for segment ownership, the registry and liveness, each broken once. */
final class SegmentMutants {

  private SegmentMutants() {}

  static final List<Mutant> ALL = List.of(
      // ---- segments
      without("releasing running segments", "S2"),
      without("grants before all have reported", "S2 S4"),
      without("late grants", "S2 S4 L1"),
      without("commands of another epoch", "S2 S4 L1"),
      instead("tokens of another epoch", "new GrantId(state.base(), $1.grant().number())", "S4"),
      instead("tokens used twice", "$1", "S4"),
      without("releases of another grant", "S2 S4 L1"),

      // ---- the registry
      without("writes that a member lacks", "S1 S3").foundBy(REGISTRY),
      without("writes without a lease", "S1 S3").foundBy(REGISTRY),
      without("a majority that dies during a rejoin", "S1 S3").foundBy(RETURNS),

      // ---- liveness
      never("lost grants", "L1"),
      never("lost moves", "L1"),
      without("lost releases", "L1"),
      instead("lost epochs", "$1.of($2)", "L1"),
      always("being adrift for ever", "L1"),
      without("epochs that cannot take effect", "L1"),
      never("moves of another epoch", "L1").foundBy(MOVES),
      never("lost drains", "L1").foundBy(DRAINS),
      instead("stale drains", "Long.MIN_VALUE / 2", "L1").foundBy(DRAINS),
      always("segments for draining nodes", "L1").foundBy(DRAINS),
      without("unassigned segments", "L1").foundBy(DRAINS),
      never("lost tables", "L1"));
}
