package io.supervised.engine.admin.operator;

import io.supervised.OutcomeUnknownException;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.registry.store.Store;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Confirms an operator's change only once it is replicated and stored, even with the failure policy {@code continue}.
 *
 * @param unconfirmed creates the exception for a reason
 */
record WriteConfirmation(
    Optional<Store> store, Function<String, OutcomeUnknownException> unconfirmed) {

  private static final Set<String> STORE_DOWN = Set.of("store-failing");
  private static final Set<String> STORE_INCOMPLETE =
      Set.of("store-failing", "store-rejected-rows", "store-second-cluster");

  /** Refuses a change that could not be stored. */
  void requireStore(String child) {
    if (hasStoreProblem(STORE_DOWN)) {
      throw AdminLog.LOG.storeFailing(child);
    }
  }

  void await(CompletionStage<WriteOutcome> write) {
    WriteOutcome outcome = TargetChild.await(write)
        .orElseThrow(() -> unconfirmed.apply("replication is still in progress"));
    if (outcome != WriteOutcome.REPLICATED) {
      throw unconfirmed.apply(outcome.description());
    } else if (hasStoreProblem(STORE_INCOMPLETE)) {
      throw unconfirmed.apply("the change is replicated, but the store may lack it");
    }
  }

  private boolean hasStoreProblem(Set<String> kinds) {
    return store.stream()
        .flatMap(present -> present.problems().stream())
        .anyMatch(problem -> kinds.contains(problem.kind()));
  }
}
