package io.supervised.engine.cluster;

import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.util.logging.events.EventLogCategory;
import org.infinispan.util.logging.events.EventLogLevel;
import org.infinispan.util.logging.events.EventLogManager;
import org.infinispan.util.logging.events.EventLoggerNotifier;
import org.infinispan.util.logging.events.impl.BasicEventLogger;

/**
 * Lowers Infinispan's warning about a possible split brain to DEBUG, in our own cache manager only. The quorum decides which side may write, and
 * the node logs a failed member or a lost quorum itself. Reports of lost data keep their level.
 */
final class GridEventLogger extends BasicEventLogger {

  private GridEventLogger(GlobalComponentRegistry components) {
    super(components.getComponent(EventLoggerNotifier.class), components.getTimeService());
  }

  static void install(GlobalComponentRegistry components) {
    components
        .getComponent(EventLogManager.class)
        .replaceEventLogger(new GridEventLogger(components));
  }

  @Override
  public void log(EventLogLevel level, EventLogCategory category, String message) {
    if (message.contains("ISPN000314")) {
      ClusterLog.LOG.debug(message);
    } else {
      super.log(level, category, message);
    }
  }
}
