package io.supervised.workflow;

import io.supervised.Entities;
import io.supervised.NoSuchChildException;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.RunRequest;
import io.supervised.workflow.Protocol.SentSignal;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a run and posts requests to it, without waiting for its running step. Thread-safe. */
record RunAccess(Entities<?> runs, Entities<WorkflowInbox> inboxes, String id) {

  /** The kept fields of a run. */
  record Committed(Journal journal, Instant started) {
    History history() {
      return journal.history(started);
    }
  }

  Optional<Committed> read() {
    return runs.read(id, Committed.class).filter(found -> found.journal() != null);
  }

  Committed require() {
    return read().orElseThrow(() -> {
      RunNotActiveException unknown = Messages.unknownRun(name());
      unknown.initCause(new NoSuchChildException(String.valueOf(unknown.getMessage())));
      return unknown;
    });
  }

  String name() {
    return runs.child(id).name();
  }

  /** The announcement runs first, unless the request is refused or has already taken effect. */
  void post(RunRequest request, Consumer<Journal> announcement) {
    Journal journal = require().journal();
    if (request instanceof SentSignal signal
        ? signal.isAmong(journal.signals)
        : request == RunCommand.CANCEL && journal.cancelledAt != null) {
      return;
    } else if (journal.ending != null) {
      throw Messages.endedRun(name(), journal.ending);
    } else if (request instanceof SentSignal && journal.signals.size() >= Steps.MAX_OPERATIONS) {
      throw Messages.tooManySignals(name());
    }
    announcement.accept(journal);
    inboxes.get(journal.run).post(name(), request);
  }
}
