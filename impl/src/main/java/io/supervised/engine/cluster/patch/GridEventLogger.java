package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.log.ClusterLog;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.util.logging.events.EventLogCategory;
import org.infinispan.util.logging.events.EventLogLevel;
import org.infinispan.util.logging.events.EventLogManager;
import org.infinispan.util.logging.events.EventLoggerNotifier;
import org.infinispan.util.logging.events.impl.BasicEventLogger;

/**
 * Lowers Infinispan's warning about a possible split brain to DEBUG, in our own cache manager only. The quorum decides which side may write, and
 * the node logs a failed member or a lost quorum itself. Reports of lost data keep their level.
 *
 * <p>Can be removed once Infinispan omits the warning for a cache that prefers availability.
 */
public final class GridEventLogger extends BasicEventLogger {

  static final String SPLIT_BRAIN = "ISPN000314";

  private GridEventLogger(GlobalComponentRegistry components) {
    super(components.getComponent(EventLoggerNotifier.class), components.getTimeService());
  }

  public static void install(GlobalComponentRegistry components) {
    components
        .getComponent(EventLogManager.class)
        .replaceEventLogger(new GridEventLogger(components));
  }

  @Override
  public void log(EventLogLevel level, EventLogCategory category, String message) {
    if (message.contains(SPLIT_BRAIN)) {
      ClusterLog.LOG.debug(message);
    } else {
      super.log(level, category, message);
    }
  }
}
