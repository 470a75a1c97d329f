package io.supervised.workflow;

import io.supervised.spi.OperatorRules;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** What an operator must not do to a run or its inbox, because that would hide or stall the run. */
abstract class OperatorLimits implements OperatorRules {

  @Override
  public boolean needs(String messageType) {
    return messageType.startsWith(Protocol.class.getName() + "$");
  }

  @Override
  public String discardRefusal(String child, String id, String receiver) {
    return receiver.isEmpty()
        ? Messages.reminderOfRun(child, id)
        : Messages.mailOfRun(id, child, receiver);
  }

  static final class OfRun extends OperatorLimits implements OfRuns {

    private static final Pattern LIBRARY_FIELDS = Pattern.compile("(status|journal)\\b");

    /** The reminders of a run do not depend on these parts of its {@link Journal}. */
    private static final Pattern VALUES = Pattern.compile(
        "journal\\.(input|result|context|operations\\[\\d+]\\.(name|value)|signals\\[\\d+]\\.value)\\b");

    /** A stuck run sets its reminder from these when it is resumed. */
    private static final Pattern ENTRIES = Pattern.compile("journal\\.(operations|signals)\\[");

    @Override
    public Optional<String> editRefusal(String child, String path, BooleanSupplier stuck) {
      boolean allowed = !LIBRARY_FIELDS.matcher(path).lookingAt()
          || VALUES.matcher(path).lookingAt()
          || (ENTRIES.matcher(path).lookingAt() && stuck.getAsBoolean());
      return allowed ? Optional.empty() : Optional.of(Messages.progressOfRun(path, child));
    }

    @Override
    public String terminationWarning() {
      return Messages.RUN_TERMINATION;
    }

    @Override
    public String problemKind() {
      return "workflow-stuck";
    }

    @Override
    public String problemMessage(int count, String first) {
      return Messages.runsStuck(count, first);
    }
  }

  static final class OfInbox extends OperatorLimits {

    @Override
    public Optional<String> editRefusal(String child, String path, BooleanSupplier stuck) {
      return Optional.of(Messages.progressOfRun(path, child));
    }

    @Override
    public String terminationWarning() {
      return Messages.INBOX_TERMINATION;
    }

    @Override
    public boolean isInternal() {
      return true;
    }
  }
}
