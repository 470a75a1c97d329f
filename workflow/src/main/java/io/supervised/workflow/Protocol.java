package io.supervised.workflow;

import io.supervised.Receive;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> the messages of a run, which are public only because its stubs are in the application's packages.
 * Their names and components are wire and stored formats.
 */
public final class Protocol {

  private Protocol() {}

  /** The reminders of a run. */
  public sealed interface RunReminder {}

  /** Continues with anything but a unit. */
  public record ContinueRun() implements RunReminder {}

  /** Continues with the pending unit. */
  public record ContinueRunInUnit() implements RunReminder {}

  /** Is parked while the run is stuck, so an operator's retry resumes the run. */
  public record ResumeStuckRun() {}

  /** What an inbox forwards. */
  public sealed interface RunRequest {}

  /** A signal, whose value is in its stored form. */
  public record SentSignal(
      String name, String key, @Nullable Object value) implements RunRequest {

    /** Marks the place of the cancellation among the signals. No release takes it, because it has no value. */
    static final SentSignal CANCELLATION = new SentSignal("", "", null);

    SentSignal withoutValue() {
      return new SentSignal(name, key, null);
    }

    boolean isAmong(List<SentSignal> others) {
      return others.stream().anyMatch(other -> other.name.equals(name) && other.key.equals(key));
    }
  }

  /** The requests without a value. */
  public enum RunCommand implements RunRequest {
    /** See {@link WorkflowRun#cancel}. */
    CANCEL,
    /** See {@link WorkflowRun#resume}. */
    RESUME
  }

  /** A request for one of the runs that have had an id. */
  public record RunMail(UUID run, RunRequest request) {}

  /** How a run has ended: with a stored result, or with a failure. */
  public static final class RunOutcome {
    final @Nullable Object result;
    final @Nullable Failure failure;

    RunOutcome(@Nullable Object result, @Nullable Failure failure) {
      this.result = result;
      this.failure = failure;
    }
  }

  /** Ends the check of a replay. Its message says why the run would be stuck, and is null if the run fits. */
  public static final class ReplayCheckedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReplayCheckedException(@Nullable String fault) {
      super(fault);
    }
  }

  /** The type by which an inbox knows its run, whose class its own node may lack. */
  public interface RunRecipient {
    /**
     * Enters a request in the journal.
     *
     * @param mail ignored if its run no longer exists
     */
    @Receive
    void receiveRunMail(RunMail mail);
  }
}
