package io.supervised.engine.core;

import static io.supervised.engine.core.Mutant.always;
import static io.supervised.engine.core.Mutant.instead;
import static io.supervised.engine.core.Mutant.never;
import static io.supervised.engine.core.Mutant.without;
import static io.supervised.engine.core.Plan.Family.CLAIMS;
import static io.supervised.engine.core.Plan.Family.LATE_LIST;
import static io.supervised.engine.core.Plan.Family.OUTAGE;
import static io.supervised.engine.core.Plan.Family.RELISTING;
import static io.supervised.engine.core.Plan.Family.SURVIVORS;
import static io.supervised.engine.core.Plan.Family.UNLISTED;

import java.util.List;

/** The rules for unlisted nodes, list changes and database arbitration, each broken once. */
final class ElasticMutants {

  private ElasticMutants() {}

  static final List<Mutant> ALL = List.of(
      // ---- unlisted nodes
      without("leases without the current list", "S2 S4").foundBy(UNLISTED),
      without("leases of unlisted nodes", "S2 S4").foundBy(UNLISTED),
      never("leases from vacant hosts", "S2 S4").foundBy(UNLISTED),
      never("unlisted founders", "S2 S4 L1").foundBy(UNLISTED),
      never("forgetting unlisted nodes", "S1 S3").foundBy(SURVIVORS),
      without("non-voters that never catch up", "L1").foundBy(UNLISTED),
      // ---- list changes
      always("leases without the next list", "S2 S4").withoutLastWriters().foundBy(RELISTING),
      never("forgotten list changes", "S2 S4").foundBy(RELISTING),
      never("lists that retire early", "S2 S4 L1").foundBy(RELISTING),
      never("two lists that can bootstrap", "S2 S4").foundBy(RELISTING),
      without("lists of dead processes", "S2 S4").foundBy(LATE_LIST),
      always("founders with different lists", "S2 S4").withoutLastWriters().foundBy(RELISTING),
      // ---- the database
      never("leases without a claim", "S2 S4").foundBy(CLAIMS),
      without("leases on expired claims", "S2 S4").foundBy(CLAIMS),
      instead("lone members without a claim", "Time.FOREVER", "S2 S4").foundBy(CLAIMS),
      instead("deleting live claims", "$1 > $2 / 3", "S2 S4").foundBy(CLAIMS),
      without("vacancies older than a row", "S2 S4").foundBy(CLAIMS),
      never("superseded generations", "S2 S4 L1").foundBy(CLAIMS),
      instead("slow databases", "state.now().plus($2, $3)", "S2 S4").foundBy(CLAIMS),
      never("claims renewed at the last moment", "S2 S4").foundBy(CLAIMS),
      always("leases that outlive a claim", "S2 S4").foundBy(CLAIMS),
      without("superseding a running cluster", "L1 L3").foundBy(OUTAGE),
      without("evictions during an outage", "L3").foundBy(OUTAGE),
      always("epochs during an outage", "L3").foundBy(OUTAGE));
}
