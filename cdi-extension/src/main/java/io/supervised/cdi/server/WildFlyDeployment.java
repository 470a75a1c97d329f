package io.supervised.cdi.server;

import io.supervised.engine.base.reflect.Reflection;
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
    server = Reflection.unchecked(() -> new WildFlyServices(application));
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
    return new EarModule(name, name.endsWith(".war"), loader, type -> true, task -> {
      actions.forEach(action -> action.call("setup", Map.of()));
      try {
        task.run();
      } finally {
        actions.forEach(action -> action.call("teardown", Map.of()));
      }
    });
  }

  /**
   * Returns an executor that runs tasks on its caller's thread as a part of the application's start, as the server runs the asynchronous
   * calls of a {@code @Startup} bean. Any other call of a session bean waits until all {@code @Startup} beans have ended.
   */
  Executor asPartOfStart() {
    ServerObject keys = server.classOf("org.jboss.as.ee", "org.jboss.as.ee.component.Attachments");
    ServerObject countdown = unit.call("getAttachment", keys.field("STARTUP_COUNTDOWN"));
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
