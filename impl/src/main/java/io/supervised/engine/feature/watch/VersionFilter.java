package io.supervised.engine.feature.watch;

import io.supervised.engine.child.activation.CallFilter;
import io.supervised.engine.child.activation.Invocation;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.commit.CallCommit.HeldReply;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.state.StateRules;
import java.lang.reflect.InvocationTargetException;
import org.jspecify.annotations.Nullable;

/** Answers the read of a watch with a {@link VersionedValue}. */
final class VersionFilter implements CallFilter {

  @Override
  public @Nullable Object invoke(Invocation call, Next next)
      throws IllegalAccessException, InvocationTargetException {
    if (!(call.delivery().identity() instanceof CallIdentity.Watched read)) {
      return next.invoke(call);
    }
    LiveChild child = call.child();
    if (!readsCommittedState(child)) {
      throw WatchLog.LOG.uncommittedState(child.plan().name());
    }
    StateVersion version = PresentState.of(child)
        .map(state -> state.versionFor(call.method()))
        .orElse(StateVersion.NONE);
    if (!StateVersion.parse(read.version()).withAnyState().matches(version)) {
      throw WatchLog.LOG.deleted(child.plan().name());
    }
    Object result = next.invoke(call);
    return result instanceof HeldReply held
        ? held.thenApply(value -> new VersionedValue(version, value).toReply())
        : new VersionedValue(version, result).toReply();
  }

  private static boolean readsCommittedState(LiveChild child) {
    return child.bean().state().filter(StateRules::replicatesEachCall).isPresent()
        && !child.modes().hasWorkLoop()
        && !child.modes().hasConcurrentWriters();
  }
}
