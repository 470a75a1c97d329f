package io.supervised.engine.call;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import io.supervised.SerializationException;
import io.supervised.engine.child.CallChains;
import io.supervised.engine.child.CallerThread;
import io.supervised.engine.child.Delivery;
import io.supervised.engine.child.Refusal;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.ledger.CallIdentity;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A remote or local call that has arrived at the node of its child. */
final class IncomingCall implements Delivery {

  /** The detail of a refusal by a child that had accepted the call. Release 95a146de neither sends nor reads it. */
  static final String FROM_MAILBOX = "mailbox";

  /**
   * The request to execute.
   *
   * @param method null for a reliable message, whose content selects the method
   * @param invocation decodes the arguments
   * @param deadline by the clock of this node
   * @param context applies the propagated context to the executing thread
   * @param run identifies this execution in a {@link CallChains}
   * @param caller identifies the caller in the call chain
   * @param mayCreate as {@link Delivery#mayCreate}
   * @param mayBegin checked immediately before the call runs; false if it must not run, because it would overtake a
   *     refused call
   */
  record CallRequest(
      String child,
      @Nullable Method method,
      boolean concurrent,
      @Nullable CallIdentity identity,
      Supplier<Invocation> invocation,
      long deadline,
      List<String> chain,
      Function<Method, ContextPropagation.Scope> context,
      Object run,
      Function<ClusterNode, Caller> caller,
      BooleanSupplier mayCreate,
      BooleanSupplier mayBegin,
      @Nullable CallerThread callerThread) {}

  /** A method with its arguments. */
  static final class Invocation {
    private final Method method;
    private final @Nullable Object[] arguments;

    Invocation(Method method, @Nullable Object[] arguments) {
      this.method = method;
      this.arguments = arguments;
    }

    Method method() {
      return method;
    }
  }

  private final CallRequest request;
  private final ReplyTo reply;
  private final CallChains chains;
  private final LongSupplier clock;

  IncomingCall(CallRequest request, ReplyTo reply, CallChains chains, LongSupplier clock) {
    this.request = request;
    this.reply = reply;
    this.chains = chains;
    this.clock = clock;
  }

  @Override
  public Optional<Method> method() {
    return Optional.ofNullable(request.method());
  }

  /** The deadline of a reliable message limits one attempt, and the next one finds the receipt of a handler that took longer. */
  @Override
  public Optional<Duration> timeLeft() {
    return method().map(called -> Duration.ofNanos(request.deadline() - clock.getAsLong()));
  }

  @Override
  public @Nullable CallIdentity identity() {
    return request.identity();
  }

  @Override
  public boolean mayCreate() {
    return request.mayCreate().getAsBoolean();
  }

  /** Only the first read of a watch is a use. */
  @Override
  public boolean countsAsUse() {
    return !(identity() instanceof CallIdentity.Watched watched)
        || watched.version().isEmpty();
  }

  @Override
  public boolean isConcurrent() {
    return request.concurrent();
  }

  @Override
  public @Nullable CallerThread callerThread() {
    return request.callerThread();
  }

  @Override
  public boolean canRunOnNextInstance() {
    return true;
  }

  @Override
  public boolean acceptsHeldReply() {
    return true;
  }

  @Override
  public void refuse(Refusal reason) {
    reply.refused(RefusalReason.of(reason), FROM_MAILBOX);
  }

  @Override
  public void perform(Instance instance) {
    if (clock.getAsLong() - request.deadline() >= 0) {
      refuse(Refusal.EXPIRED);
      return;
    }
    Invocation call;
    try {
      call = request.invocation().get();
    } catch (SerializationException | IllegalArgumentException unreadable) {
      if (request.method() == null) {
        reply.threw(unreadable); // unlike a refusal, this counts towards parking
      } else {
        reply.refused(RefusalReason.UNREADABLE, String.valueOf(unreadable.getMessage()));
      }
      return;
    }
    if (request.mayBegin().getAsBoolean()) {
      run(instance, call);
    } else {
      refuse(Refusal.NOT_HERE);
    }
  }

  private void run(Instance instance, Invocation call) {
    Object value;
    CallChains.Link before =
        chains.enter(request.chain(), request.child(), request.run(), request.caller());
    try {
      value = invoke(instance, call);
    } catch (InvocationTargetException thrown) {
      reply.threw(thrown.getTargetException());
      return;
    } catch (IllegalAccessException | RuntimeException | Error failed) {
      reply.threw(failed);
      return;
    } finally {
      chains.leave(before);
    }
    returned(value);
  }

  private @Nullable Object invoke(Instance instance, Invocation call)
      throws IllegalAccessException, InvocationTargetException {
    ContextPropagation.Scope context = request.context().apply(call.method);
    try {
      return instance.invoke(call.method, call.arguments);
    } finally {
      context.close();
    }
  }

  private void returned(@Nullable Object value) {
    if (value instanceof CompletionStage<?> stage) {
      var unused = stage.whenComplete((result, failed) -> {
        if (failed == null) {
          reply.returned(result);
        } else {
          reply.threw(
              failed instanceof CompletionException && failed.getCause() != null
                  ? failed.getCause()
                  : failed);
        }
      });
    } else {
      reply.returned(value);
    }
  }
}
