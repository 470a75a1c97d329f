package io.supervised.engine.core;

import java.util.List;
import java.util.stream.Stream;

/** The rules for in-sync replicas, each broken once. A {@link ReplicaWorld} finds them. */
final class ReplicaMutants {

  private ReplicaMutants() {}

  static final List<Mutant> ALL = Stream.of(
          "unavailable segments",
          "tables of another view",
          "tables from before an eviction",
          "copies that were displaced",
          "skipping a listed replica",
          "segments without owners",
          "leaving on an old table",
          "dropping inherited copies",
          "leaving with a listed copy",
          "tables of an earlier round",
          "releasing copies of a later view",
          "releasing the last copy",
          "outdated tables",
          "tables of a minority",
          "reports from another view",
          "empty owners",
          "owners that were wiped",
          "stale sources",
          "tables that a member lacks",
          "incomplete transfers",
          "incomplete repairs")
      .map(rule -> Mutant.always(rule, "S1 S10"))
      .toList();
}
