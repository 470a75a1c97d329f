package io.supervised.engine.cluster.patch;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.PingData;
import org.jspecify.annotations.Nullable;

/**
 * Compares views as soon as a node reports a different one, and again until they agree. No write is acknowledged while members are in
 * different views, and the periodic check of MERGE3 takes seconds per attempt. Public for JGroups, which creates it.
 *
 * <p>Can be removed once MERGE3 reacts to the views that it receives.
 */
public final class SplitDetector extends MERGE3 {

  private static final long ANNOUNCE_MILLIS = 50;
  private static final long COMPARE_MILLIS = 200;
  private static final long REPEAT_MILLIS = 500;

  /** The view for which a comparison is in progress. */
  private final AtomicReference<@Nullable View> comparing = new AtomicReference<>();

  public SplitDetector() {
    setId(ClassConfigurator.getProtocolId(MERGE3.class));
  }

  @Override
  protected void addInfo(
      Address sender, ViewId reported, @Nullable String name, @Nullable PhysicalAddress address) {
    super.addInfo(sender, reported, name, address);
    View own = view;
    if (own != null && isSplit(own, sender, reported) && !own.equals(comparing.getAndSet(own))) {
      scheduleInView(own, ANNOUNCE_MILLIS, this::sendInfo);
      scheduleInView(own, COMPARE_MILLIS, this::checkInconsistencies);
      scheduleInView(own, REPEAT_MILLIS, () -> {
        comparing.set(null);
        sendInfoMessage(new PingData(sender, true, name, address));
      });
    }
  }

  /** A member with an earlier view is usually about to install this one. Otherwise the periodic check finds it. */
  private static boolean isSplit(View own, Address sender, ViewId reported) {
    return !own.getViewId().equals(reported)
        && (!own.containsMember(sender) || reported.compareToIDs(own.getViewId()) >= 0);
  }

  private void scheduleInView(View own, long delayMillis, Runnable step) {
    Runnable guarded = () -> {
      if (own.equals(view) && isInfoSenderRunning()) {
        step.run();
      }
    };
    Future<?> unused = timer.schedule(guarded, delayMillis, TimeUnit.MILLISECONDS);
  }
}
