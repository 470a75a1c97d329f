package io.supervised.engine.call;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import io.supervised.SerializationException;
import io.supervised.engine.bean.InstanceFactory.Instance;
import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.child.CallChains;
import io.supervised.engine.child.CallerThread;
import io.supervised.engine.child.Delivery;
import io.supervised.engine.child.Refusal;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A call that has come to the node of its child, from another node or from this one. */
final class IncomingCall implements Delivery {

  /**
   * What is asked.
   *
   * @param deadline by the clock of this node
   * @param context puts the thread that runs it into what goes along with it
   * @param run what stands for this run in a {@link CallChains}
   * @param caller the same for who has made it
   * @param begins asked right before it runs; false if it must not, since it would overtake one that was refused
   */
  record Order(
      String child,
      Target target,
      Supplier<@Nullable Object[]> arguments,
      long deadline,
      List<String> chain,
      Supplier<ContextPropagation.Scope> context,
      Object run,
      Function<ClusterNode, Caller> caller,
      BooleanSupplier begins,
      @Nullable CallerThread callerThread) {}

  private final Order order;
  private final ReplyTo reply;
  private final CallChains chains;
  private final LongSupplier clock;

  IncomingCall(Order order, ReplyTo reply, CallChains chains, LongSupplier clock) {
    this.order = order;
    this.reply = reply;
    this.chains = chains;
    this.clock = clock;
  }

  @Override
  public Optional<Method> method() {
    return Optional.of(order.target().method());
  }

  @Override
  public boolean isConcurrent() {
    return order.target().concurrent();
  }

  @Override
  public @Nullable CallerThread callerThread() {
    return order.callerThread();
  }

  @Override
  public boolean suitsNextInstance() {
    return true;
  }

  @Override
  public boolean acceptsHeldReply() {
    return true;
  }

  @Override
  public void refuse(Refusal reason) {
    reply.refused(RefusalReason.of(reason), "");
  }

  @Override
  public void perform(Instance instance) {
    if (clock.getAsLong() - order.deadline() >= 0) {
      refuse(Refusal.EXPIRED);
      return;
    }
    @Nullable Object[] arguments;
    try {
      arguments = order.arguments().get();
    } catch (SerializationException unreadable) {
      reply.refused(RefusalReason.UNREADABLE, String.valueOf(unreadable.getMessage()));
      return;
    }
    if (order.begins().getAsBoolean()) {
      run(instance, arguments);
    } else {
      refuse(Refusal.NOT_HERE);
    }
  }

  private void run(Instance instance, @Nullable Object[] arguments) {
    Object value;
    CallChains.Link before =
        chains.enter(order.chain(), order.child(), order.run(), order.caller());
    try {
      value = invoke(instance, arguments);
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

  private @Nullable Object invoke(Instance instance, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    ContextPropagation.Scope context = order.context().get();
    try {
      return instance.invoke(order.target().method(), arguments);
    } finally {
      context.close();
    }
  }

  private void returned(@Nullable Object value) {
    if (value instanceof CompletionStage<?> stage) {
      var unused = stage.whenComplete((later, failed) -> {
        if (failed == null) {
          reply.returned(later);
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
