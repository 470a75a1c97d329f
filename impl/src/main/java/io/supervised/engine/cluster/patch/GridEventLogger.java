package io.supervised.engine.cluster.patch;

import io.supervised.engine.base.failure.MessageParser;
import io.supervised.engine.cluster.log.ClusterLog;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.util.logging.events.EventLogCategory;
import org.infinispan.util.logging.events.EventLogLevel;
import org.infinispan.util.logging.events.EventLogManager;
import org.infinispan.util.logging.events.EventLoggerNotifier;
import org.infinispan.util.logging.events.impl.BasicEventLogger;

/**
 * Lowers Infinispan's warning about a possible split brain to DEBUG, in our own cache manager only. The quorum decides which side may write, and
 * the node logs a failed member or a lost quorum itself. Its reports of lost data are lowered too, because each side
 * of a partition makes them although the other side has the data. A partitioned registry reports its missing segments itself.
 *
 * <p>Can be removed once Infinispan omits the warning for a cache that prefers availability.
 */
public final class GridEventLogger extends BasicEventLogger {

  private final boolean partitioned;

  private GridEventLogger(GlobalComponentRegistry components, boolean partitioned) {
    super(components.getComponent(EventLoggerNotifier.class), components.getTimeService());
    this.partitioned = partitioned;
  }

  public static void install(GlobalComponentRegistry components, boolean partitioned) {
    components
        .getComponent(EventLogManager.class)
        .replaceEventLogger(new GridEventLogger(components, partitioned));
  }

  @Override
  public void log(EventLogLevel level, EventLogCategory category, String message) {
    if (MessageParser.warnsOfSplitBrain(message)) {
      ClusterLog.LOG.debug(message);
    } else if (MessageParser.reportsLostData(message)) {
      ClusterLog.LOG.debug(message);
      if (!partitioned) {
        ClusterLog.LOG.sourcesLeft();
      }
    } else {
      super.log(level, category, message);
    }
  }
}
