package io.supervised.cdi.definition;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimedMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds the {@code @Every} methods that contradict the expiry of their bean. */
public final class ExpiringTimers {

  private ExpiringTimers() {}

  /** One message for each method that an idle child would never run, or would run so often that it never seems idle. */
  public static List<String> problemsOf(SupervisedBean bean) {
    OnDemand demand = bean.policy().onDemand().orElse(null);
    Duration expiry = demand == null ? null : demand.deletionAfter().orElse(null);
    List<String> problems = new ArrayList<>();
    if (demand != null && expiry != null) {
      for (TimedMethod timed : bean.timers()) {
        String problem = ExtensionLog.LOG.expiryEndsTimer(
            bean.type().getName(), timed.method().getName(), expiry);
        boolean isFrequent = timed.period().compareTo(demand.idleTimeout().orElse(expiry)) <= 0;
        boolean isTooLate = timed.initialDelay().compareTo(expiry) > 0;
        if ((isFrequent || isTooLate) && !Hazards.accepts(timed.method(), problem)) {
          problems.add(problem);
        }
      }
    }
    return problems;
  }
}
