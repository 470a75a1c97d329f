package io.supervised.engine.testing;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import io.supervised.engine.base.thread.Waits;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** The rule of all modules that no wait may run other tasks on an application's thread. */
public final class WaitRule {

  public static final ArchRule NO_WAIT_RUNS_OTHER_TASKS = noClasses()
      .that()
      .doNotBelongToAnyOf(Waits.class)
      .should()
      .accessTargetWhere(describe("can run other tasks while it waits", WaitRule::runsOtherTasks))
      .because(
          "they would get the unit, the user and the transaction of the waiting call; use Waits or a latch");

  private WaitRule() {}

  private static boolean runsOtherTasks(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    return switch (access.getName()) {
      case "get", "join", "await", "uncheckedAwait", "quietlyJoin" ->
        (owner.isAssignableTo(Future.class) && !owner.isAssignableTo(FutureTask.class))
            || owner
                .getName()
                .matches("org\\.infinispan\\..*(Cache|CompletionStages|CompletableFutures)");
      case "invoke", "invokeAll", "invokeAny", "helpQuiesce", "awaitQuiescence" ->
        owner.isAssignableTo(Future.class) || owner.isAssignableTo(ForkJoinPool.class);
      default -> false;
    };
  }
}
