package io.supervised.engine.admin;

import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.base.format.FormatGate;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Logs when the format level of the cluster rises, because older releases cannot join from then on. Thread-safe. */
public final class FormatRiseLog {

  /** The period of {@link #check}. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  private final FormatGate gate;
  private final AtomicInteger known = new AtomicInteger(Integer.MAX_VALUE);

  public FormatRiseLog(FormatGate gate) {
    this.gate = gate;
  }

  /** To be called at the join, whose level is no rise, and then periodically. */
  public void check() {
    int level = gate.level();
    int before = known.getAndSet(level);
    if (level > before) {
      AdminLog.CLUSTER_LOG.formatLevelRose(before, level);
    }
  }
}
