package io.supervised.cdi.server;

import io.supervised.engine.base.failure.Unchecked;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** The deployment unit of an application in WildFly. Throws as {@link ServerObject} does. */
final class WildFlyDeployment {

  private final WildFlyServices server;
  private final ServerObject unit;

  WildFlyDeployment(ClassLoader application) {
    String module =
        new ServerObject(application).call("getModule").call("getName").as(String.class);
    server = Unchecked.call(() -> new WildFlyServices(application));
    unit = server.valueOf("jboss", "deployment", "unit", module.replaceFirst("^deployment\\.", ""));
  }

  List<EarModule> modules() {
    ServerObject keys = unit.type("org.jboss.as.server.deployment.Attachments");
    return unit.call("getAttachmentList", keys.field("SUB_DEPLOYMENTS"))
        .elements()
        .map(part -> module(
            part,
            part.call("getAttachment", keys.field("MODULE"))
                .call("getClassLoader")
                .as(ClassLoader.class)))
        .toList();
  }

  private EarModule module(ServerObject part, ClassLoader loader) {
    String name = part.call("getName").as(String.class);
    List<ServerObject> actions = server
        .classOf(
            "org.jboss.as.weld", "org.jboss.as.weld.deployment.processors.WeldDeploymentProcessor")
        .call("getSetupActions", part)
        .elements()
        .toList();
    Executor naming = task -> {
      actions.forEach(action -> action.call("setup", Map.of()));
      try {
        task.run();
      } finally {
        actions.forEach(action -> action.call("teardown", Map.of()));
      }
    };
    List<ServerObject> views = viewsOf(part);
    boolean web = name.endsWith(".war");
    // CDI starts a jar without enterprise beans with the libraries, whatever its place.
    int position =
        web || !views.isEmpty() ? EarModule.positionIn(order(), name) : EarModule.UNORDERED;
    return new EarModule(
        name,
        web,
        position,
        loader,
        type -> true,
        naming,
        () -> () -> {},
        () -> views.stream().allMatch(server::isUp));
  }

  /** The modules of the descriptor, if it has {@code initialize-in-order}. */
  private List<String> order() {
    ServerObject keys = server.classOf("org.jboss.as.ee", "org.jboss.as.ee.structure.Attachments");
    ServerObject ear = unit.call("getAttachment", keys.field("EAR_METADATA"));
    if (ear.target() == null || !ear.call("getInitializeInOrder").as(Boolean.class)) {
      return List.of();
    }
    return ear.call("getModules")
        .elements()
        .map(module -> module.call("getFileName").as(String.class))
        .toList();
  }

  /** The names of the services that an injection of the module's session beans reads. They do not wait for {@code @Startup} beans. */
  private List<ServerObject> viewsOf(ServerObject part) {
    ServerObject description = part.call("getAttachment", componentKey("EE_MODULE_DESCRIPTION"));
    if (description.target() == null) {
      return installedViewsOf(part);
    }
    return description
        .call("getComponentDescriptions")
        .elements()
        .flatMap(component -> component.call("getViews").elements())
        .map(view -> view.call("getServiceName"))
        .toList();
  }

  /** The server discards the description of a module once it has installed its services, which may precede the start of CDI. */
  private List<ServerObject> installedViewsOf(ServerObject part) {
    String components =
        part.call("getServiceName").call("getCanonicalName").as(String.class) + ".component.";
    return server.names(name -> name.startsWith(components) && name.contains(".VIEW."));
  }

  private ServerObject componentKey(String name) {
    return server
        .classOf("org.jboss.as.ee", "org.jboss.as.ee.component.Attachments")
        .field(name);
  }

  /**
   * Returns an executor that runs tasks on its caller's thread as a part of the application's start, as the server runs the asynchronous
   * calls of a {@code @Startup} bean. Any other call of a session bean waits until all {@code @Startup} beans have ended.
   */
  Executor asPartOfStart() {
    ServerObject countdown = unit.call("getAttachment", componentKey("STARTUP_COUNTDOWN"));
    Executor entering = task -> {
      ServerObject outer = countdown.call("enter");
      try {
        task.run();
      } finally {
        countdown.call("restore", outer);
      }
    };
    entering.execute(() -> {}); // an unknown release fails here, and not in a child
    return entering;
  }
}
