package io.supervised.engine.child.watch;

import io.supervised.engine.child.bean.ForwardingInstance;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.CallCommit.HeldReply;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The instance as the read of a watch sees it: the result is the reply form of a {@link VersionedValue}.
 *
 * @param readsCommittedState whether a read can see only states that are committed
 * @param known the version that the watcher has
 * @param current the version of the child's last checkpoint
 */
public record WatchedInstance(
    String child,
    Instance instance,
    boolean readsCommittedState,
    StateVersion known,
    Supplier<StateVersion> current)
    implements ForwardingInstance {

  @Override
  public Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    if (!readsCommittedState) {
      throw WatchLog.LOG.uncommittedState(child);
    }
    StateVersion version = current.get();
    if (!known.withAnyState().matches(version)) {
      throw WatchLog.LOG.deleted(child);
    }
    Object result = instance.invoke(method, arguments);
    return result instanceof HeldReply held
        ? held.thenApply(value -> new VersionedValue(version, value).toReply())
        : new VersionedValue(version, result).toReply();
  }
}
