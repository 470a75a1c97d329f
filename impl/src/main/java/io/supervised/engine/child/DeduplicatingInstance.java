package io.supervised.engine.child;

import io.supervised.engine.bean.ForwardingInstance;
import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.ledger.CallIdentity;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** The instance as one keyed call or reliable message sees it. */
record DeduplicatingInstance(LiveChild child, CallIdentity identity) implements ForwardingInstance {
  @Override
  public InstanceFactory.Instance instance() {
    return child.committing();
  }

  @Override
  public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    ChildLedger ledger = child.ledger();
    ledger.checkWritable();
    return identity instanceof CallIdentity.Keyed key
        ? ledger.receipts().call(key.digest(), method, arguments)
        : ledger.receipts().receive((CallIdentity.Sequenced) identity, method, arguments);
  }
}
