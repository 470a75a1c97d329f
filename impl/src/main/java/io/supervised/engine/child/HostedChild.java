package io.supervised.engine.child;

import io.supervised.ChildContext;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.mailbox.Delivery;
import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** An activation as its timers, its deliveries and the life of its entity see it. Thread-safe. */
public interface HostedChild extends ChildContext {

  /** The plan from which the activation was created. */
  ChildPlan plan();

  /** The bean of which the child is an instance. */
  SupervisedBean bean();

  /** Whether it can be called. */
  boolean isRunning();

  /** Whether it has terminated itself, and waits for its commit or its outbox. */
  boolean isTerminating();

  /** Whether this thread destroys its instance, which follows the last commit. */
  boolean isInPreDestroy();

  /** Whether the node refuses work that needs the store. */
  boolean isStoreRefusing();

  /** Whether it stops, or its stop has been announced. Unlike {@link #stopReason}, this does not count as a question of its work. */
  boolean isAboutToStop();

  /** Whether its node shuts down, and leaves ticks and reminders to the next activation. A drain alone is no shutdown. */
  boolean isNodeLeaving();

  /** How to treat background work that has the turn, and fails now. */
  WorkEnd workEnd();

  /** Whether new work would begin without waiting in the mailbox. */
  boolean isTurnFree();

  /** Adds work to the mailbox, or refuses it immediately. */
  void enqueue(Delivery work);

  /** Runs a task that may call code of the instance, within the call chain and log context of the child. */
  void runInContext(Runnable task);

  /** The keeper, with the saved record; a child without state gets one now. May block and throw. */
  StateKeeper requireKeeper();

  /** The ledger, including changes that are not committed yet. */
  Ledger currentLedger();

  /** Replicates to all members that the ticks of a method have run up to the given time. */
  CompletionStage<Boolean> recordTick(String method, Instant time);

  /** Ends the activation without a crash; waiting calls go to the next one, which reads the saved state. */
  void endForReload();

  /** Whether the lease is about to end, so that the child stops at once. */
  boolean hasLostLease();

  /** Whether this node may currently run children. */
  boolean hasRunPermit();
}
