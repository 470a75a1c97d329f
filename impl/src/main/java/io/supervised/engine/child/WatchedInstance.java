package io.supervised.engine.child;

import io.supervised.engine.child.bean.ForwardingInstance;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.CallCommit.HeldReply;
import io.supervised.engine.child.state.StateRules;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The instance as the read of a watch sees it: the result is a list of the state's version and the method's result.
 *
 * @param known the version that the watcher has; empty if it has none
 */
record WatchedInstance(LiveChild child, Instance instance, String known)
    implements ForwardingInstance {

  @Override
  public Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    if (child.bean().state().filter(StateRules::replicatesEachCall).isEmpty()
        || child.host().workLoop(child.bean()).isPresent()
        || child.host().modes(child.bean().type()).hasConcurrentWriters()) {
      throw WatchLog.LOG.uncommittedState(child.plan().name());
    }
    String version = StateVersions.of(child);
    if (!version.startsWith(StateVersions.childOf(known))) {
      throw WatchLog.LOG.deleted(child.plan().name());
    }
    Object result = instance.invoke(method, arguments);
    return result instanceof HeldReply held
        ? held.thenApply(value -> versioned(version, value))
        : versioned(version, result);
  }

  private static Object versioned(String version, @Nullable Object value) {
    return new ArrayList<>(Arrays.<@Nullable Object>asList(version, value));
  }
}
