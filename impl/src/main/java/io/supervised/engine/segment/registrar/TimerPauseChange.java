package io.supervised.engine.segment.registrar;

import io.supervised.engine.child.bean.TimerPause;
import io.supervised.engine.child.log.TimerLog;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.entity.SegmentPassivation;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Pauses or resumes a scheduled method. It changes only the child's entry, so it needs neither an instance nor the child's turn.
 *
 * @param paused whether the method is to be paused
 * @param now by the clock of the timers
 */
public record TimerPauseChange(String method, boolean paused, Instant now) {

  /**
   * For the thread of the segments.
   *
   * @return a reply that is done once all members know; empty if nothing was done, because the child is moving, gone or being restored
   */
  public Optional<CompletionStage<Reply>> applyTo(StateReplacement held) {
    SegmentSupervisor segment = held.segment();
    String child = held.child();
    SegmentPassivation passivation = new SegmentPassivation(segment);
    if (!held.isResponsible() || segment.context().node().isPaused(child)) {
      return Optional.empty();
    }
    passivation.expireIfOverdue(child);
    return held.entry().map(entry -> {
      if (since(entry).isPresent() == paused) {
        // An earlier request may be unconfirmed.
        return segment.replyWhenReplicated(child, Reply.DONE);
      }
      // A resume counts as a use, in place of the runs that would have kept an entity from
      // expiring.
      return paused && !entry.isLegacyPassivation()
          ? change(segment, child, entry)
          : passivation.withActiveChild(child, () -> change(segment, child, entry));
    });
  }

  private CompletionStage<Reply> change(
      SegmentSupervisor segment, String child, ChildEntry before) {
    if (paused) {
      TimerLog.LOG.paused(method, child, now);
      return segment.decide(child, controller -> controller.pauseTimer(method, now));
    }
    TimerLog.LOG.resumed(method, child, since(before).orElseThrow());
    return segment.decide(child, controller -> controller.resumeTimer(method, now));
  }

  private Optional<Instant> since(ChildEntry entry) {
    return TimerPause.since(entry.history().ticks(), method);
  }
}
