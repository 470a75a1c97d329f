package io.supervised.engine.child.delivery;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.CallReceipt;
import io.supervised.engine.child.commit.CommitContext;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The services that deliveries need from the instance of their activation, in addition to those of a commit. Thread-safe. */
public interface DeliveryContext extends CommitContext, Instance {

  /** Created on first use. May block and throw. */
  ChildLedger ledger();

  /** Whether an instance is being created or restored. */
  boolean isInitializing();

  /** Runs a call, and commits its receipt, if it has one, together with its changes. Throws if the child is terminating. */
  @Nullable
  Object commit(Method method, @Nullable Object[] arguments, @Nullable CallReceipt receipt)
      throws IllegalAccessException, InvocationTargetException;

  @Nullable
  Object commitEvenIfTerminating(
      Method method, @Nullable Object[] arguments, @Nullable CallReceipt receipt)
      throws IllegalAccessException, InvocationTargetException;

  /** Wraps an instance so that its invocations are tracked and counted like calls. */
  Instance instrument(Instance instance);

  /** Whether a pending stage may be halfway through its changes, which it commits itself when it completes. */
  boolean awaitsStage();

  /** Whether the child has deleted itself, and its last deliveries make no progress. */
  boolean isStalled();

  /** Throws if the child accepts no further durable event. Called under the lock of the ledger. */
  void checkAcceptsEvents();

  /** Ends the work loop of a child that has terminated itself. */
  void stopLoop();

  /** Makes the entry of an entity reveal that it has committed its termination, unless that is done. Does not block. */
  void reportEnding();

  /** Makes the child's own termination take effect. Completes with whether all members know. */
  CompletionStage<Boolean> requestTermination();
}
