package io.supervised.tck.upgrade;

import io.supervised.event.ChildEvent;
import io.supervised.event.ChildStarted;
import io.supervised.event.ClusterWide;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;

/** Makes its node register a listener on all others, which they must remove when it leaves. */
@Dependent
public class StartObserver {

  /** The system property that adds the bean. */
  static final String ENABLED = "upgrade.observer";

  void started(@Observes @ClusterWide @ChildStarted ChildEvent child) {}
}
