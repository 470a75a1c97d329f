package io.supervised.faults.node;

import io.supervised.ChildContext;
import io.supervised.ClusterNode;
import io.supervised.Token;
import java.lang.reflect.Proxy;
import java.util.UUID;

/** A child as a test wants it. */
final class FixedChild {

  private FixedChild() {}

  static ChildContext of(int index, Token token, boolean active) {
    return (ChildContext) Proxy.newProxyInstance(
        FixedChild.class.getClassLoader(),
        new Class<?>[] {ChildContext.class},
        (_, method, _) -> switch (method.getName()) {
          case "name" -> "worker-" + index;
          case "index" -> index;
          case "token" -> token;
          case "isActive" -> active;
          case "node" -> new ClusterNode("a", new UUID(1, 1));
          default -> throw new UnsupportedOperationException(method.getName());
        });
  }
}
