package io.supervised.engine.base.stub;

/** Quarkus injects a client proxy in front of the stub of a supervised bean. */
final class ClientProxies {

  private ClientProxies() {}

  /** Returns the object behind a client proxy of Quarkus, or any other object unchanged. */
  static Object unwrap(Object object) {
    Class<?> type = object.getClass();
    if (!type.getName().endsWith("_ClientProxy")) {
      return object;
    }
    try {
      return type.getMethod("arc_contextualInstance").invoke(object);
    } catch (ReflectiveOperationException notSupervised) {
      return object;
    }
  }
}
