package io.supervised.cdi.server;

import io.supervised.engine.base.failure.Unchecked;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads and adds services of the service container of WildFly. Uses reflection, because an application cannot link the server's modules. */
final class WildFlyServices {

  private static final String MSC = "org.jboss.msc.";

  private final ClassLoader modules;
  private final ClassLoader server;
  private final ClassLoader naming;
  private final Class<?> serviceName;
  private final Object container;

  WildFlyServices(ClassLoader application) throws ReflectiveOperationException {
    modules = application.getClass().getClassLoader();
    server = module(modules, "org.jboss.as.server");
    naming = module(modules, "org.jboss.as.naming");
    serviceName = type("service.ServiceName");
    container = server
        .loadClass("org.jboss.as.server.CurrentServiceContainer")
        .getMethod("getServiceContainer")
        .invoke(null);
  }

  static boolean isServerOf(ClassLoader application) {
    return application.getClass().getName().equals("org.jboss.modules.ModuleClassLoader");
  }

  private static ClassLoader module(ClassLoader modules, String name)
      throws ReflectiveOperationException {
    Class<?> module = modules.loadClass("org.jboss.modules.Module");
    Method bootLoader = module.getMethod("getBootModuleLoader");
    Object loaded = bootLoader
        .getReturnType()
        .getMethod("loadModule", String.class)
        .invoke(bootLoader.invoke(null), name);
    return (ClassLoader) module.getMethod("getClassLoader").invoke(loaded);
  }

  /**
   * Installs a service that requires a JNDI binding, as a resource reference does. The server stops that service before the resource.
   *
   * @param onStop runs when the server stops the service, unless it was removed
   * @return removes the service; empty if the server has no such binding
   */
  Optional<AutoCloseable> dependOn(String jndiName, Runnable onStop)
      throws ReflectiveOperationException {
    Object binder = binderOf(jndiName);
    if (type("service.ServiceRegistry")
            .getMethod("getService", serviceName)
            .invoke(container, binder)
        == null) {
      return Optional.empty();
    }
    AtomicBoolean removed = new AtomicBoolean();
    Object controller = install(binder, () -> {
      if (!removed.get()) {
        onStop.run();
      }
    });
    Class<?> mode = type("service.ServiceController$Mode");
    Method setMode = type("service.ServiceController").getMethod("setMode", mode);
    Object remove = mode.getField("REMOVE").get(null);
    return Optional.of(() -> {
      removed.set(true);
      setMode.invoke(controller, remove);
    });
  }

  ServerObject valueOf(String... service) {
    ServerObject name = new ServerObject(serviceName).call("of", (Object) service);
    return new ServerObject(container).call("getRequiredService", name).call("getValue");
  }

  /** The names of the installed services whose canonical names pass a test. */
  List<ServerObject> names(Predicate<String> wanted) {
    return new ServerObject(container)
        .call("getServiceNames")
        .elements()
        .filter(name -> wanted.test(name.call("getCanonicalName").as(String.class)))
        .toList();
  }

  boolean isUp(ServerObject name) {
    ServerObject service = new ServerObject(container).call("getService", name);
    return service.target() != null
        && service.call("getState").as(Enum.class).name().equals("UP");
  }

  ServerObject classOf(String module, String name) {
    return ServerObject.type(name, Unchecked.call(() -> module(modules, module)));
  }

  private Object binderOf(String jndiName) throws ReflectiveOperationException {
    Object binding = naming
        .loadClass("org.jboss.as.naming.deployment.ContextNames")
        .getMethod("bindInfoFor", String.class)
        .invoke(null, jndiName);
    return binding.getClass().getMethod("getBinderServiceName").invoke(binding);
  }

  private Object install(Object required, Runnable onStop) throws ReflectiveOperationException {
    Object name = serviceName
        .getMethod("parse", String.class)
        .invoke(null, "supervised.node-" + UUID.randomUUID());
    Object builder =
        type("service.ServiceTarget").getMethod("addService", serviceName).invoke(container, name);
    Class<?> builderType = type("service.ServiceBuilder");
    Class<?> service = type("Service");
    builderType.getMethod("requires", serviceName).invoke(builder, required);
    builderType
        .getMethod("setInstance", service)
        .invoke(
            builder,
            Proxy.newProxyInstance(
                service.getClassLoader(), new Class<?>[] {service}, new StopHandler(onStop)));
    return builderType.getMethod("install").invoke(builder);
  }

  private Class<?> type(String name) throws ClassNotFoundException {
    return server.loadClass(MSC + name);
  }

  /** A service whose {@code start} does nothing. */
  private record StopHandler(Runnable onStop) implements InvocationHandler {
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws ReflectiveOperationException {
      if (method.getDeclaringClass() == Object.class) {
        return method.invoke(this, arguments);
      } else if (method.getName().equals("stop")) {
        onStop.run();
      }
      return null;
    }
  }
}
