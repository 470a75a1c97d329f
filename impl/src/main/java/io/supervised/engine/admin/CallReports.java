package io.supervised.engine.admin;

import io.supervised.engine.child.CallReport;
import java.util.Collection;
import java.util.Map;

/** Collects the call statistics of the last minute from all nodes. */
@FunctionalInterface
public interface CallReports {

  /**
   * Waits a second at most.
   *
   * @param children the children to report on
   * @param busiest how many further children each node reports
   * @return the reports by node name; nodes that do not answer are missing
   */
  Map<String, CallReport> ask(Collection<String> children, int busiest);
}
