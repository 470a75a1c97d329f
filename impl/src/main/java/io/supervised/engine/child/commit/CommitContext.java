package io.supervised.engine.child.commit;

import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.state.StateOwner;
import io.supervised.engine.child.state.WriteOutcome;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The services that the commit of a call needs from the activation that runs it. Thread-safe. */
public interface CommitContext {
  String childName();

  boolean isStateless();

  /** Null while a child without state has not used its ledger. */
  @Nullable
  StateKeeper keeper();

  /** Creates the keeper of such a child. May block and throw. */
  StateKeeper requireKeeper();

  /** The write of a checkpoint with this ledger has ended. Must not block. */
  void written(Ledger ledger, WriteOutcome outcome);

  Creation creation();

  /** Makes the child's own termination take effect. Completes with whether all members know. */
  CompletionStage<Boolean> requestTermination();

  /** Whether a unit of work holds the record, so that a call commits nothing. */
  default boolean isLocked() {
    StateKeeper keeper = keeper();
    return keeper != null && keeper.unitLock() != null;
  }

  /** Terminates the child if its replicated ledger says so, and blocks until all members know. */
  void terminateIfFinished();

  /** Whether other code may change the state while a call has the turn. */
  boolean hasConcurrentWriters();

  HeldEvents events();

  TaskMark markTasks();

  /** Runs a task as soon as the child is active and idle, unless it stops before. Does not block. */
  void runInTurn(Runnable task);

  /** Whether a work loop or a pending stage may change the state between calls. */
  boolean hasBackgroundWork();

  /** Whether any code but the running call may use the instance, or it holds a resource. */
  boolean isInstanceShared();

  /** The exception for a call that ran but whose state may be lost. */
  RuntimeException outcomeUnknown(String why);

  /**
   * Marks and returns an exception after which a keyed call or a delivery is repeated, and does not count as failed.
   */
  RuntimeException unconfirmed(RuntimeException unknown);

  /** Ends the activation, without counting a crash, so that the next one reads the saved state. */
  void reload();

  /** Destroys the instance and creates another one in the same activation. */
  void replaceInstance(Initializer initializer) throws Exception;

  /** Gives a new instance its state. */
  interface Initializer {
    void restore(StateOwner instance) throws Exception;
  }

  /** Blocks until the state of earlier pipelined calls is replicated, and throws if that fails. */
  void awaitOutput();

  Turn turn();

  /** Controls when the mailbox starts the next call. */
  interface Turn {
    /**
     * Keeps the mailbox from starting the next call. The executor accepts one task, after which the mailbox continues.
     */
    Executor extendTurn();

    /** The number of calls that wait for the turn. */
    int waiting();

    /** Reports the write for which the reply of a call waits. */
    void commitBegan(CallMode mode, CompletionStage<WriteOutcome> write);

    /** Whether the caller of the call that has the turn accepts a {@link CallCommit.HeldReply}. */
    boolean mayHoldReply();

    /**
     * Accepts one task, which sends a held reply.
     *
     * @param keepTurn whether the next call starts only after it
     * @param plain whether the result is sent without running application code, so that a thread that must not block
     *     can do it
     */
    Executor replyExecutor(boolean keepTurn, boolean plain);

    /**
     * Runs the completion of a call between other calls, or concurrently with them; also while the activation stops.
     */
    void complete(Runnable completion, boolean concurrent);
  }

  Ending ending();

  /** Tells whether the activation is ending, and ends it after a failure. */
  interface Ending {
    /** Whether the activation is stopping or has stopped. */
    boolean isStopping();

    /** Whether the activation has crashed, exceeded its stop timeout or lost its lease. */
    boolean hasFailed();

    /** Whether the bean's policy makes this exception of a method a crash. */
    boolean isCrash(Throwable thrown);

    void crash(Throwable thrown);

    /** Crashes the activation because its state cannot be saved or rolled back. */
    void failState(Throwable cause);

    /** Ends the work loop of a child that has terminated itself. */
    void stopLoop();
  }
}
