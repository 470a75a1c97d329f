package io.supervised.faults.node;

import io.supervised.OutcomeUnknownException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.node.recovery.LostSegments;
import io.supervised.faults.history.EventKind;
import io.supervised.faults.history.EventLog;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;

/**
 * Records when the node waits for former members that may have later changes. Without a store, it also acts as the operator: it accepts the
 * loss once the faults have ended and all hosts are members, so that no copy can return.
 */
record LossWatcher(LostSegments segments, NodeSettings settings, EventLog log) implements Runnable {

  private static final int MILLIS = 100;

  static void start(ClusterSupervisor node, NodeSettings settings, EventLog log) {
    LostSegments segments = DeliveryControl.node(node).orElseThrow().lostSegments();
    Thread thread = new Thread(new LossWatcher(segments, settings, log), "loss-watcher");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void run() {
    try {
      for (boolean waited = false; true; TimeUnit.MILLISECONDS.sleep(MILLIS)) {
        boolean waits = !segments.loop().state().awaitedGhosts().isEmpty();
        if (waits != waited) {
          log.write(waits ? EventKind.WAIT_BEGIN : EventKind.WAIT_END);
        } else if (waits && isHopeless()) {
          accept();
        }
        waited = waits;
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isHopeless() {
    return !settings.stored()
        && segments.loop().state().leads()
        && segments.loop().state().members().size() >= settings.peers().size()
        && Files.notExists(settings.folder().resolve(Load.SIGN_OF_UNREST));
  }

  private void accept() {
    log.write(EventKind.LOSS_ACCEPTED);
    try {
      var _ = segments.accept();
    } catch (OutcomeUnknownException unconfirmed) {
      System.err.println(unconfirmed.getMessage());
    }
  }
}
