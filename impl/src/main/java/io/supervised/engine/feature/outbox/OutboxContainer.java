package io.supervised.engine.feature.outbox;

import io.supervised.engine.child.commit.CallerTransaction;
import io.supervised.spi.OutboxReceiver;
import java.util.List;
import java.util.Optional;

/** What the outbox needs from the application's container. Thread-safe. */
public interface OutboxContainer {

  /** That of plain Java, which has no transactions. */
  OutboxContainer NONE = new OutboxContainer() {
    @Override
    public List<OutboxReceiver> receivers() {
      return List.of();
    }

    @Override
    public Optional<CallerTransaction> transaction() {
      return Optional.empty();
    }

    @Override
    public void runInRequest(Runnable code) {
      code.run();
    }

    @Override
    public boolean runsTests() {
      return false;
    }
  };

  /** Empty if the runtime has no transactions. Called at each start of the node. */
  List<OutboxReceiver> receivers();

  /** Empty if this thread has no transaction, or one that has committed. */
  Optional<CallerTransaction> transaction();

  /** Runs code on this thread, in the application's contexts and a new request. */
  void runInRequest(Runnable code);

  /** Whether the node belongs to a test, whose messages need no database. */
  boolean runsTests();
}
