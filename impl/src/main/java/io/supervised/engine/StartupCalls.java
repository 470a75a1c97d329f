package io.supervised.engine;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.call.monitor.BlockingGuard;
import io.supervised.engine.call.monitor.StartupCode;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.segment.hosting.RestorePause;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Holds the calls of a starting application until a restore has ended that its node has found incomplete. A refusal
 * would fail the deployment, and so close the admin endpoint through which the restore must be repeated. Thread-safe.
 */
final class StartupCalls {

  /** Whether the container still notifies the application's startup observers. */
  volatile boolean observersRun;

  /** Returns at once for any other code, and early if the node stops or the thread is interrupted. */
  void awaitRestore(RestorePause pause, BooleanSupplier nodeRuns) {
    if (pause.hasLastedSinceJoin()
        && BlockingGuard.mayBlock()
        && (observersRun || runsStartupComponent())) {
      EngineLog.LOG.startAwaitsRestore();
      while (pause.hasLastedSinceJoin()
          && nodeRuns.getAsBoolean()
          && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(Backoff.FAILURE.nanos());
      }
    }
  }

  /** A server can start servlet listeners and session beans after those observers, and announces no end of that. */
  private static boolean runsStartupComponent() {
    return StartupCode.isServletListener() || StartupCode.isSessionBean();
  }
}
