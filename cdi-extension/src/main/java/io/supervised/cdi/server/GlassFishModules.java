package io.supervised.cdi.server;

import java.security.CodeSource;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Finds the WARs of an EAR in Payara, through the internals that it has from GlassFish. In GlassFish 8 itself, this fails, and the node
 * reports that. An EJB jar counts as a library, because the server finds its persistence units only within the invocation of a session
 * bean, whose identity and transaction rules would then apply to the child. Throws as {@link ServerObject} does.
 */
final class GlassFishModules {

  /** The EARs that have a container, since Payara may create one for each WAR. */
  private static final Set<Object> SEEN =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private GlassFishModules() {}

  static boolean isServerOf(ClassLoader application) {
    return application.getClass().getName().startsWith("org.glassfish.");
  }

  static List<EarModule> current(ClassLoader application, Collection<Class<?>> supervised) {
    ServerObject invocations =
        service("org.glassfish.api.invocation.InvocationManager", application);
    ServerObject deploying = invocations.call("getCurrentInvocation");
    ServerObject ear = deploying.call("getJNDIEnvironment");
    if (!ear.call("isApplication").as(Boolean.class)) {
      return List.of();
    }
    if (!SEEN.add(ear.as(Object.class))) {
      ServerLog.LOG.containerForEachWar(ear.call("getRegistrationName").as(String.class));
    }
    bundles(ear, "ejb")
        .map(GlassFishModules::nameOf)
        .filter(jar -> supervised.stream().anyMatch(bean -> isIn(jar, bean)))
        .forEach(ServerLog.LOG::ejbJarIsLibrary);
    List<String> order = ear.call("isInitializeInOrder").as(Boolean.class)
        ? bundles(ear, "war").map(GlassFishModules::nameOf).toList()
        : List.of();
    return bundles(ear, "war")
        .map(bundle -> module(bundle, order, invocations, deploying.call("clone")))
        .toList();
  }

  private static ServerObject service(String type, ClassLoader application) {
    return ServerObject.type("org.glassfish.internal.api.Globals", application)
        .call("get", ServerObject.type(type, application));
  }

  private static Stream<ServerObject> bundles(ServerObject ear, String type) {
    return ear.call("getBundleDescriptors")
        .elements()
        .filter(
            bundle -> bundle.call("getModuleType").as(Object.class).toString().equals(type));
  }

  private static String nameOf(ServerObject bundle) {
    return bundle.call("getModuleDescriptor").call("getArchiveUri").as(String.class);
  }

  private static EarModule module(
      ServerObject bundle, List<String> order, ServerObject invocations, ServerObject template) {
    template.call(
        "setComponentId",
        bundle
            .type("com.sun.enterprise.deployment.util.DOLUtils")
            .call("getComponentEnvId", bundle));
    template.call("setModuleName", bundle.call("getModuleName"));
    template.call("setJNDIEnvironment", bundle);
    Executor naming = task -> {
      ServerObject invocation = template.call("clone");
      invocations.call("preInvoke", invocation);
      try {
        task.run();
      } finally {
        invocations.call("postInvoke", invocation);
      }
    };
    ClassLoader loader = bundle.call("getClassLoader").as(ClassLoader.class);
    return new EarModule(
        nameOf(bundle),
        true,
        EarModule.positionIn(order, nameOf(bundle)),
        loader,
        type -> true,
        naming,
        () -> bind(bundle, loader),
        () -> true);
  }

  /**
   * An unbound WAR has neither {@code java:app} nor persistence units. The server itself binds a WAR repeatedly if that has session beans,
   * and counts the registrations.
   */
  private static Runnable bind(ServerObject war, ClassLoader loader) {
    ServerObject environments =
        service("com.sun.enterprise.container.common.spi.util.ComponentEnvManager", loader);
    ServerObject id = environments.call("bindToComponentNamespace", war);
    return () -> environments.call("unregister", id);
  }

  /** The server unpacks {@code stock.jar} into the folder {@code stock_jar}. */
  private static boolean isIn(String jar, Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source != null
        && String.valueOf(source.getLocation())
            .replace("%20", " ")
            .endsWith("/" + jar.replaceFirst("\\.jar$", "_jar/"));
  }
}
